# Docker's containerd may stand beside the one that a distribution's service has started.
[ ! -f "$ROOT{path.runtime-log}" ] || na child-of-the-service
TZ=UTC0 systemctl show containerd.service crio.service docker.service cri-docker.service \
  -p Id,LoadState,ActiveState,SubState,UnitFileState,Result,NRestarts,MainPID,ExecMainCode,ExecMainStatus,ExecMainStartTimestamp,ExecMainExitTimestamp,ActiveEnterTimestamp,InactiveEnterTimestamp
echo
