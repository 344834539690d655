# Claims that are not bound, and volumes that are not mounted.
problems:
  absent-claim:
    problem: claim-missing
    title: '{object} does not exist'
    object: {apiObject: '{object}', actual: missing}
    steps:
      - text: 'Create the claim, or correct claimName in {workload}.'
    sources: ['https://kubernetes.io/docs/concepts/storage/persistent-volumes/']

  pending-claim:
    problem: claim-pending
    quotes: true
    title: '{object} is not bound'
    steps:
      - text: "the claims with their volumes, classes and events"
        command: 'kubectl -n {match.namespace} get pvc,pv,storageclasses,events -o json'
    sources: ['https://kubernetes.io/docs/concepts/storage/persistent-volumes/']

  absent-class:
    problem: class-missing
    title: '{object} does not exist, so {related} gets no volume'
    object: {apiObject: '{object}', actual: missing}
    steps:
      - text: List the classes that exist.
        command: kubectl get storageclasses
      - text: 'Create the class, or recreate the claim with one that exists. The class of a claim cannot be changed.'
    sources: ['https://kubernetes.io/docs/concepts/storage/storage-classes/']

  no-default-class:
    problem: no-default-class
    title: '{object} names no StorageClass, and the cluster has no default'
    why: kubeadm installs no storage provisioner.
    steps:
      - text: List the classes that exist.
        command: kubectl get storageclasses
      - text: 'Make a class the default. If there is none, install a provisioner first.'
        command: 'kubectl annotate --overwrite storageclass {your.class} storageclass.kubernetes.io/is-default-class=true'
        risk: Every claim without a class gets a volume of this one.
    sources: ['https://kubernetes.io/docs/concepts/storage/storage-classes/']

  no-free-volume:
    problem: no-volume
    title: 'No PersistentVolume is available for {object}, and none is provisioned'
    steps:
      - text: 'Create a PersistentVolume with the class, size and access mode of the claim.'
    sources: ['https://kubernetes.io/docs/concepts/storage/persistent-volumes/#binding']

  unfit-volume:
    problem: volume-mismatch
    title: 'The {field} of {object} does not fit {related}'
    steps:
      - text: Correct the volume or the claim. A Released volume still has the data of its previous claim.
    sources: ['https://kubernetes.io/docs/concepts/storage/persistent-volumes/#binding']

  provisioning-error:
    problem: provisioning-failed
    title: 'The provisioner {detail} fails to create volumes of {object}'
    steps:
      - text: 'Correct what the event names, in the parameters of the class or in the storage system.'
    sources: ['https://kubernetes.io/docs/concepts/storage/dynamic-provisioning/']

  stopped-provisioner:
    problem: provisioner-stopped
    title: '{object} is scaled to 0, so new claims get no volume'
    steps:
      - text: Scale the provisioner back to 1.
        command: 'kubectl -n {match.namespace} scale {match.target} --replicas=1'
        risk: Running pods are not affected.
      - text: 'Only if you need to undo that:'
        command: 'kubectl -n {match.namespace} scale {match.target} --replicas=0'
        risk: The failure returns.
    sources: ['https://kubernetes.io/docs/concepts/storage/dynamic-provisioning/']

  silent-provisioner:
    problem: provisioner-silent
    title: 'The provisioner {detail} of {object} is not running, or does not respond'
    steps:
      - text: 'Install or start the provisioner, or correct its name in the class.'
    sources: ['https://kubernetes.io/docs/concepts/storage/dynamic-provisioning/']

  attached-to-lost-node:
    problem: volume-held-by-dead-node
    title: 'The volume of {related} is still attached to {machine}, which is NotReady'
    steps:
      - text: 'Make sure that {machine} is powered off, then mark it as out of service.'
        command: 'kubectl taint node {match.machine} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute'
        risk: 'If the node still runs, two writers can corrupt the volume.'
      - text: Remove the mark once the node is back.
        command: 'kubectl taint node {match.machine} node.kubernetes.io/out-of-service-'
        risk: New pods can be scheduled there. Running pods are not affected.
    sources: ['https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown']

  held-by-lost-node:
    problem: pod-on-dead-node
    title: '{workload} gets no new pod: {pod} stays in Terminating on {machine}, which is down'
    steps:
      - text: 'Start {machine} if you can. Otherwise, make sure that it is powered off, then mark it as out of service.'
        command: 'kubectl taint node {match.machine} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute'
        risk: 'If the node still runs, two writers can corrupt the volume.'
      - text: Remove the mark once the node is back.
        command: 'kubectl taint node {match.machine} node.kubernetes.io/out-of-service-'
        risk: New pods can be scheduled there. Running pods are not affected.
    sources: ['https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown']

  csi-driver-absent:
    problem: mount-failed
    order: 10
    pattern: '(?:driver name|does not contain driver) (?P<driver>[\w.-]+)'
    title: 'The CSI driver {driver} is not registered on {machine}'
    object: {apiField: spec.drivers, in: 'CSINode {machine}', expected: '{driver}'}
    steps:
      - text: 'Check that the driver''s node plugin runs on that node.'
        command: 'kubectl get pods -A --field-selector spec.nodeName={match.machine}'
      - text: 'Diagnose {machine} over SSH.'
        command: 'gordianctl diagnose {match.address}'
    sources: ['https://kubernetes.io/docs/concepts/storage/volumes/#csi']

  multi-attach:
    problem: mount-failed
    order: 11
    pattern: Multi-Attach error
    title: 'A volume of {object} is attached to another node, and allows only one'
    steps:
      - text: 'Run one replica with the strategy Recreate, or use a ReadWriteMany volume.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes']

  host-path-absent:
    problem: mount-failed
    order: 12
    pattern: 'hostPath type check failed: (?P<path>\S+)'
    title: '{object} needs {path} on {machine}, which is missing or has another type'
    object: {file: '{path}'}
    steps:
      - text: 'Create it on the node, or correct the hostPath volume.'
    sources: ['https://kubernetes.io/docs/concepts/storage/volumes/#hostpath']

  mount-error:
    problem: mount-failed
    quotes: true
    title: 'A volume of {object} cannot be mounted on {machine}'
    steps:
      - text: "why this happens on {machine}"
        command: 'gordianctl diagnose {match.address}'
    sources: ['https://kubernetes.io/docs/concepts/storage/volumes/']
