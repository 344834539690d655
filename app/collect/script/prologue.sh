# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# The first script Gordian sends to a node. It runs in any POSIX shell (dash, busybox ash, bash), needs only standard
# utilities, and writes nothing: no file, named pipe or here-document (some shells keep those in /tmp). gn_secret below
# controls which files may be read, and gn_clean in engine.sh which data may leave the node.
#
# gn_n (the nonce) is set by the line above this text. It lives in shell variables only, never in an argument or in the
# environment, and marks are printed with `echo`, which is built into every shell: no process list shows it.

set +e +u +x
unset CONTAINERD_ADDRESS ENV BASH_ENV CDPATH GREP_OPTIONS LANGUAGE SYSTEMD_PAGER PAGER KUBECONFIG KUBERC CURL_HOME \
    DOCKER_CONFIG XDG_CONFIG_HOME
unset IFS GORDIAN_PATH
LC_ALL=C LANG=C SYSTEMD_COLORS=0 SYSTEMD_PAGER= TZ=${TZ-}
export LC_ALL LANG SYSTEMD_COLORS SYSTEMD_PAGER
[ -n "$TZ" ] || unset TZ
ulimit -c 0 2>/dev/null
umask 077
cd / 2>/dev/null
ROOT=${GORDIAN_ROOT-}
[ -z "$ROOT" ] || ROOT=$(cd "$ROOT" && pwd -P)
# A recording has its own binaries; PATH on a live node may lack the sbin directories.
[ -n "$ROOT" ] || PATH=${PATH:-/usr/bin:/bin}:/usr/local/sbin:/usr/sbin:/sbin:/usr/local/bin:/opt/bin:/snap/bin
# Each kubectl and ctr thread is a task on the node, and they start several per CPU.
GOMAXPROCS=1
export PATH ROOT GOMAXPROCS
gn_w=0 gn_asked= PACE=1
NL='
'

# Detects the Kubernetes distribution and its paths. Filled from plugins/distributions.
LAYOUT= gn_kind= gp_above= gp_roles=
gp_path_data= gp_path_config= gp_path_programs= gp_path_runtime_socket= gp_path_runtime_config=
@PLACES@

# Also true for a withheld program (searchpath.sh): it must not be diagnosed as missing.
have() { command -v "$1" >/dev/null 2>&1; }

have_cri() { [ -z "$gn_unusable" ] && have crictl; }

# Paths whose contents never leave the node. @SECRETS@ is filled from guard/secretpaths.cpp.
gn_secret() {
    case $1 in
    @SECRETS@) return 0 ;;
    esac
    return 1
}

# Output sections. gn_s is unique per probe and known only to this shell and the workstation.
section() {
    gn_t=$*
    case $gn_t in
    *'
'*) gn_t='?' ;;
    esac
    echo "$gn_s+$gn_t"
}

gn_na() { echo "$gn_s!${1:-not-applicable}"; }

na() {
    gn_na "$1"
    exit 0
}

# incomplete limit|failed WHAT: declares that the output lacks data. It bypasses $(...), pipes and redirections, and is
# false, so that `PROGRAM || incomplete failed WHAT` still fails.
incomplete() {
    echo "$gn_s?$*" >&9
    return 1
}

# Caches the owners and modes of many files, absolute or relative to /, and of their directories, with one `ls`.
gn_learn() {
    [ "$gn_uid" = 0 ] || return 0
    gn_y=
    for gn_x; do
        [ -f "$gn_x" ] && [ ! -h "$gn_x" ] || continue
        gn_x=${gn_x#"$ROOT"/}
        case $gn_x in /* | proc/* | *[!A-Za-z0-9._/-]*) ;; *) gn_y="$gn_y /$gn_x" ;; esac
    done
    # shellcheck disable=SC2086 # one word a file
    gt_prefetch $gn_y
}

# Checks that file $1 may be read and sets gn_f to its real path. Root reads only regular files that no unprivileged
# account can replace. On refusal, prints the reason.
gn_may() {
    [ -f "$1" ] && [ -r "$1" ] || return 1
    gn_f=$1
    if [ "$gn_uid" = 0 ]; then
        if ! gt_trusted "${1#"$ROOT"}"; then
            section "${1#"$ROOT"}"
            echo "[not read: an ordinary account can change $gt_why]"
            return 1
        fi
        gn_f=$ROOT$gt_real
    elif [ -h "$1" ] && have readlink; then
        gn_f=$(readlink -f "$1")
    fi
    section "${1#"$ROOT"}"
    if gn_secret "$1" || gn_secret "$gn_f"; then
        echo '[not read: it holds secrets]'
        return 1
    fi
}

# reads FILE...: for files that a setting names, and that are not read with `show`. If another account can change one,
# it ends the probe like `requires`, or the subshell that calls it.
reads() {
    [ "$gn_uid" = 0 ] || return 0
    for gn_v; do
        [ ! -f "$gn_v" ] || gt_trusted "${gn_v#"$ROOT"}" || {
            printf '\n%s\n' "$gt_why" >&2
            exit 122
        }
    done
}

# Section names are paths on the node, without $ROOT.
show() {
    gn_learn "$@"
    for gn_v; do
        gn_may "$gn_v" || continue
        case ${gn_f#"$ROOT"} in
        # Short kernel text files: no arbitrary bytes, and bounded in length.
        /proc/meminfo | /proc/swaps | /proc/loadavg | /proc/cgroups | /proc/pressure/*)
            while IFS= read -r gn_x; do printf '%s\n' "$gn_x"; done <"$gn_f"
            ;;
        *) gn_small || cat "$gn_f" ;;
        esac 2>/dev/null
    done
    return 0
}

# Prints gn_f without forking if `ls` found it small. Shells drop NUL bytes: then the length differs and this fails.
gn_small() {
    case $gt_small in *"$NL${gn_f#"$ROOT"} "*) ;; *) return 1 ;; esac
    gn_y=
    while IFS= read -r gn_x; do gn_y=$gn_y$gn_x$NL; done <"$gn_f"
    gn_y=$gn_y$gn_x
    case $gt_small in *"$NL${gn_f#"$ROOT"} ${#gn_y}$NL"*) printf %s "$gn_y" ;; *) return 1 ;; esac
}

# Prints only the certificate, even if stored with its key.
certs() {
    gn_learn "$@"
    if [ $# -gt 2 ]; then
        gn_certs gn_name "$@" | awk 'NR % 2 { print; next } { inside = 0
            while ((getline line < $0) > 0) {
                if (line ~ /^-----BEGIN CERTIFICATE-----/) inside = 1
                if (inside) print line
                if (line ~ /^-----END CERTIFICATE-----/) inside = 0
            }
            close($0) }' 2>/dev/null
    else
        gn_certs gn_blocks "$@"
    fi
}

gn_certs() {
    gn_do=$1
    shift
    for gn_v; do
        case $gn_v in *"$NL"* | *\\*) continue ;; esac
        [ -f "$gn_v" ] && [ -r "$gn_v" ] || continue
        [ "$gn_uid" != 0 ] || gt_trusted "${gn_v#"$ROOT"}" || continue
        section "${gn_v#"$ROOT"}"
        "$gn_do" "$gn_v"
    done
}

gn_name() { printf '%s\n' "$1"; }
gn_blocks() {
    gn_y=
    while IFS= read -r gn_x || [ -n "$gn_x" ]; do
        case $gn_x in '-----BEGIN CERTIFICATE-----'*) gn_y=1 ;; esac
        [ -z "$gn_y" ] || printf '%s\n' "$gn_x"
        case $gn_x in '-----END CERTIFICATE-----'*) gn_y= ;; esac
    done 2>/dev/null <"$1"
}

# These helpers start no process; `$(sed ... | head -n 1)` starts three.

# setting NAME KEY FILE: sets NAME to the unquoted text after KEY in the first line that starts with it.
# A flag (--port=) is a list item.
setting() {
    eval "$1="
    [ -f "$3" ] && [ -r "$3" ] || return 1
    while read -r gn_x || [ -n "$gn_x" ]; do
        case $gn_x in
        "- $2"* | "- "[\"\']"$2"*) ;;
        -*) continue ;;
        "$2"*) ;;
        *) continue ;;
        esac
        gn_x=${gn_x#*"$2"}
        gn_x=${gn_x#"${gn_x%%[![:blank:]]*}"}
        gn_x=${gn_x#[\"\']}
        gn_x=${gn_x%%[\"\'[:cntrl:]]*}
        eval "$1=\$gn_x"
        return 0
    done <"$3"
    return 1
}

# clock: sets NOW to the node time in seconds since 1970, and TODAY to it in `stamp` format.
clock() {
    gn_now
    NOW=$(((gn_epoch + gn_t) / 100))
    stamp TODAY "$NOW"
}

# stamp NAME SECONDS: sets NAME to that time, formatted as 2024-03-16T01:48:44Z.
# Years begin in March here, and repeat after 400.
# https://howardhinnant.github.io/date_algorithms.html#civil_from_days
stamp() {
    gn_x=$2
    number gn_x
    gn_y=$((gn_x / 86400 + 719468))
    gn_a=$((gn_y % 146097))
    gn_b=$(((gn_a - gn_a / 1460 + gn_a / 36524 - gn_a / 146096) / 365))
    gn_a=$((gn_a - 365 * gn_b - gn_b / 4 + gn_b / 100))
    gn_c=$(((5 * gn_a + 2) / 153))
    gn_y=$((gn_y / 146097 * 400 + gn_b + gn_c / 10))
    for gn_k in -$((101 + (gn_c + 2) % 12)) -$((101 + gn_a - (153 * gn_c + 2) / 5)) T$((100 + gn_x / 3600 % 24)) \
        :$((100 + gn_x / 60 % 60)) :$((100 + gn_x % 60)); do
        gn_y=$gn_y${gn_k%???}${gn_k#??}
    done
    eval "$1=${gn_y}Z"
}

# recall NAME PROGRAM...: sets NAME to its output and returns its status. Probes that share a shell run it once.
recall() {
    gn_v=$1
    shift
    case $gn_asked in
    *"<$*>"*) gn_k=${gn_asked#*"<$*>"} gn_k=${gn_k%% *} ;;
    *)
        gn_k=${#gn_asked}
        gn_x=$("$@" 2>/dev/null)
        eval "gn_code$gn_k=$? gn_text$gn_k=\$gn_x"
        # Each probe that calls a withheld program must be reported.
        [ ! -e "$gx_box/withheld/$1" ] || {
            eval "$gn_v="
            return 126
        }
        gn_asked="$gn_asked<$*>$gn_k "
        ;;
    esac
    eval "$gn_v=\$gn_text$gn_k; return \$gn_code$gn_k"
}

# option NAME KEY VARIABLE [LETTER]: sets NAME to an option of the distribution's service. The last one wins: config
# file, its drop-ins, environment (names ending in _VARIABLE), a flag in the unit.
option() {
    gn_v='' gn_k=$gp_unit_kubelet.service
    for gn_f in "$ROOT$gp_path_config" "$ROOT$gp_path_config".d/*.yaml "$ROOT$gp_path_config".d/*.yml \
        "$ROOT/etc/default/$gp_unit_kubelet" "$ROOT/etc/sysconfig/$gp_unit_kubelet" \
        "$ROOT/etc/systemd/system/$gn_k.env" "$ROOT/etc/systemd/system/$gn_k" \
        "$ROOT/etc/systemd/system/$gn_k.d"/*.conf; do
        [ -f "$gn_f" ] && [ -r "$gn_f" ] || continue
        gn_a='' gn_b=''
        while read -r gn_x || [ -n "$gn_x" ]; do
            case $gn_b$gn_x in
            "$2:"*) gn_x=${gn_x#*:} gn_x=${gn_x%% #*} gn_v=${gn_x#"${gn_x%%[![:blank:]]*}"} ;;
            [A-Z][A-Z0-9]*_"$3"=*) gn_v=${gn_x#*=} ;;
            ExecStart=*)
                gn_b=
                case $gn_x in *\\) gn_b=ExecStart= ;; esac
                set -f
                for gn_c in ${gn_x%\\}; do
                    gn_c=${gn_c#[\"\']} gn_c=${gn_c%[\"\']}
                    case $gn_a$gn_c in
                    "--$2="* | "${4:---$2}="*) gn_v=${gn_c#"--$2="} gn_v=${gn_v#"${4:---$2}="} ;;
                    esac
                    case $gn_c in "--$2" | "${4:---$2}") gn_a=--$2= ;; *) gn_a= ;; esac
                done
                set +f
                ;;
            esac
        done <"$gn_f"
    done
    gn_v=${gn_v%[[:cntrl:]]} gn_v=${gn_v#[\"\']} gn_v=${gn_v%[\"\']}
    eval "$1=\$gn_v"
    [ -n "$gn_v" ]
}

gn_relocate() {
    [ "$gp_path_data" != /nowhere ] && option gn_y data-dir DATA_DIR -d || return 0
    case $gn_y in *[!A-Za-z0-9/._-]* | *..*) ;; /?*) gp_moved "${gn_y%/}" ;; esac
}

# Sets gn_y to "PROGRAM/FIRST-ARGUMENT" of the unit file $1.
gn_command() {
    gn_y=
    while read -r gn_x || [ -n "$gn_x" ]; do
        case $gn_y$gn_x in ExecStart=?*) gn_y="$gn_y${gn_x%\\} " ;; *) continue ;; esac
        case $gn_x in *\\) ;; *) break ;; esac
    done <"$1"
    set -f
    # shellcheck disable=SC2086 # the words
    set -- $gn_y
    set +f
    gn_y=${1##*/}/${2#[\"\']} gn_y=${gn_y%[\"\']}
}

# Directories outlive a role, and an installer can name the unit as it likes. So the role is that of the first unit
# that is in use: a standard one, or else any that runs the distribution's program.
gn_ask_systemd() {
    [ -n "$gp_roles" ] && have systemctl && have timeout || return 0
    gn_z=$gp_roles gn_l=
    for gn_f in "$ROOT"/etc/systemd/system/*.service; do
        gn_v=${gn_f##*/} gn_v=${gn_v%.service}
        case $gn_v in *[!A-Za-z0-9._-]* | [.-]*) continue ;; esac
        [ -f "$gn_f" ] && [ -r "$gn_f" ] && gn_command "$gn_f" || continue
        for gn_k in $gp_roles; do [ "${gn_k##*:}" != "$gn_y" ] || gn_z="$gn_z ${gn_k%%:*}:$gn_v:"; done
    done
    for gn_k in $gn_z; do gn_k=${gn_k#*:} gn_l="$gn_l ${gn_k%%:*}.service"; done
    # shellcheck disable=SC2086 # one word a unit
    gn_l=$NL$(timeout 3 systemctl show -p Id,ActiveState,UnitFileState $gn_l 2>/dev/null </dev/null)$NL
    for gn_k in $gn_z; do
        gn_v=${gn_k#*:} gn_v=${gn_v%%:*}
        case $gn_l in *"${NL}Id=$gn_v.service$NL"*) ;; *) continue ;; esac
        gn_y=${gn_l#*"${NL}Id=$gn_v.service$NL"}
        case ${gn_y%%Id=*} in
        *ActiveState=activ* | *ActiveState=failed* | *UnitFileState=enabled*) ;;
        *) continue ;;
        esac
        gp_use "${gn_k%%:*}"
        [ "$gn_v" = "$gp_unit_kubelet" ] || gp_unit_kubelet=$gn_v LAYOUT="renamed to $gn_v$NL"
        gn_relocate
        return
    done
}

# A distribution's own directory counts only if its programs are told to use it. LAYOUT tells the workstation.
gn_ask_settings() {
    [ -n "$gp_roles" ] || return 0
    if [ -s "$ROOT$gp_path_runtime_config" ] && [ -r "$ROOT$gp_path_runtime_config" ]; then
        setting gn_y conf_dir "$ROOT$gp_path_runtime_config" || gn_default cni_config cni-config /etc/cni/net.d
        setting gn_y bin_dir "$ROOT$gp_path_runtime_config" || gn_default cni_programs cni-programs /opt/cni/bin
    fi
    option gn_y kubelet-root-dir NONE || [ -d "$ROOT$gp_path_kubelet" ] || [ ! -d "$ROOT/var/lib/kubelet" ] ||
        gn_y=/var/lib/kubelet
    case $gn_y in
    /var/lib/kubelet) gn_default kubelet kubelet "$gn_y" ;;
    *[!A-Za-z0-9/._-]* | *..*) ;;
    /?*) gp_path_kubelet=${gn_y%/} ;;
    esac
}

# gn_default VARIABLE PLACE PATH
gn_default() { eval "[ \"\$gp_path_$1\" = $3 ]" || eval "gp_path_$1=$3 LAYOUT=\"\${LAYOUT}default path.$2\$NL\""; }

# A distribution with its own binaries and containerd. They go last in PATH, because k3s bundles a busybox.
case $gp_path_programs in
'' | /nowhere) ;;
*)
    gn_relocate
    [ -n "$ROOT" ] || PATH=$PATH:$gp_path_programs
    export CONTAINERD_ADDRESS="$gp_path_runtime_socket"
    # Its binary is all of Kubernetes, and slow to start. It recreates its config each time.
    containerd() {
        [ "$1" = config ] || {
            command containerd "$@"
            return
        }
        [ "$gn_uid" != 0 ] || gt_trusted "$gp_path_runtime_config" || return 1
        cat "$ROOT$gp_path_runtime_config"
    }
    ;;
esac

# rows FUNCTION TEXT: calls it for each line that is not empty, with the line in ROW and its words as arguments.
rows() {
    set -f
    IFS=$NL
    for ROW in $2; do
        unset IFS
        set -f
        # shellcheck disable=SC2086 # the words
        gn_row "$1" $ROW
    done
    unset IFS
    set +f
}

gn_row() {
    set +f
    "$@"
}

privileged() { [ "$gn_uid" = 0 ]; }

# theirs DIRECTORY PROGRAM...: runs the command as the first account that can change a path among its arguments, or as
# user nobody if anyone can. A symlink in a home directory then cannot expose root-only files.
theirs() (
    gt_daemons= gt_good=$gn_strict gt_why=
    for gn_v; do
        case $gn_uid$gn_v in 0/*) gt_trusted "${gn_v#"$ROOT"}" || break ;; esac
    done
    shift
    [ -n "$gt_why" ] || exec "$@"
    gn_owner() { gn_a=${gn_a:-$3}; }
    gn_a=
    rows gn_owner "$(ls -ldn "$ROOT$gt_why")"
    [ "${gn_a:-0}" != 0 ] || gn_a=65534
    [ ! -e "$gx_box/withheld/$1" ] || exec "$@"
    # Root's group may read more than the owner.
    have setpriv && exec setpriv --reuid "$gn_a" --regid 65534 --clear-groups "$@"
)

# The kubelet's layout: /var/log/pods/NAMESPACE_POD_UID/CONTAINER/ATTEMPT.log, rotated ATTEMPT.log.DATE[.gz]
# https://kubernetes.io/docs/concepts/cluster-administration/logging/#log-location-node
gn_lines() {
    [ -n "$1" ] || return 1
    section "$2"
    gn_f=$1 gn_k=0
    # A freshly rotated log has no useful content, so prepend the previous one.
    if [ -r "$gn_f" ]; then
        set -- "$3" "$gn_f".*
        [ -e "$2" ] || {
            gn_log "$gn_f" gn_ending "$1"
            return
        }
        gn_k=$(ls -t "$gn_f".* 2>/dev/null)
        set -- "$1" "${gn_k%%"$NL"*}"
        gn_k=$(gn_log "$gn_f" tail -n "$1" | wc -l)
        number gn_k
        if [ -n "$2" ] && [ "$gn_k" -lt 20 ]; then
            case $2 in
            *.gz) have gzip && gn_log "$2" gzip -dc ;;
            *) gn_log "$2" cat ;;
            esac | tail -n "$(($1 - gn_k))"
        fi
        gn_log "$gn_f" tail -n "$1"
    fi
}

# gn_ending N: the last lines. A Go process that exits with a fatal error then dumps all goroutine stacks, thousands of
# lines; idle goroutines are omitted.
gn_ending() {
    gn_x=$(tail -n "$1")
    case $gn_x in
    *'goroutine '[0-9]*' ['*']:'*)
        tail -n 40000 /dev/stdin | awk '
            /goroutine [0-9]+ \[/ { idle = !/\[running/ }
            / [IWEF][0-9][0-9][0-9][0-9] / { idle = 0 }
            !idle' |
            tail -n "$1" | grep -a '' && return
        ;;
    esac
    [ -z "$gn_x" ] || printf '%s\n' "$gn_x"
}

# gn_log FILE PROGRAM...: runs the command on the file if it is a log. A log collector in a container may write to that
# directory and plant a link to any file, so check the opened file, not the earlier target of the path.
gn_log() {
    gn_v=$1
    shift
    [ -f "$gn_v" ] && gn_opened "$@" 5<"$gn_v"
} 2>/dev/null

gn_opened() {
    gn_x=$gn_v
    if have readlink; then gn_x=$(readlink /proc/self/fd/5); elif [ -h "$gn_v" ]; then gn_x=; fi
    case $gn_x in
    */log/pods/* | */log/containers/* | */pods/*_*_*/*.log* | */containers/*-json.log*) "$@" <&5 5<&- ;;
    *) echo '[not read: it leads out of the directory of logs]' ;;
    esac
}

# Was the log $1 written after $2, which comes before it by name? Some shells see whole seconds: then 10.log
# follows 9.log.
# shellcheck disable=SC3013 # in POSIX since 2024, and in every shell long before
gn_later() {
    [ -z "$2" ] || [ "$1" -nt "$2" ] || { [ ! "$2" -nt "$1" ] && [ "${#1}" -ge "${#2}" ]; }
}

podlog() {
    gn_a=${4:-300} gn_b= gn_c=
    [ -r "$ROOT/var/log/pods" ] || return 1
    # Attempts count up per directory; a changed static pod gets a new directory. The last written is current.
    for gn_f in "$ROOT"/var/log/pods/"$1"_$2_*/"$3"/*.log; do
        [ -e "$gn_f" ] || continue
        if gn_later "$gn_f" "$gn_b"; then
            gn_c=$gn_b
            gn_b=$gn_f
        elif gn_later "$gn_f" "$gn_c"; then
            gn_c=$gn_f
        fi
    done
    [ -n "$gn_b" ] || return 1
    gn_lines "$gn_b" "${5:-}current" "$gn_a"
    [ -z "$gn_c" ] || gn_lines "$gn_c" "${5:-}previous" "$gn_a"
    return 0
}

# Is /proc/N a system process? Any user can name a binary "kubelet", so it counts only if root started it, and not from
# a login or through a setuid binary: a link to sudo can have any name.
# The `kubelet --version` of another probe is excluded too.
gn_system() {
    [ ! -u "$1/exe" ] || return 1
    gn_x=0
    while read -r gn_k gn_y gn_z; do
        [ "$gn_k" != Uid: ] || {
            gn_x=$gn_y
            break
        }
    done <"$1/status"
    [ "$gn_x" = 0 ] || return 1
    read -r gn_x <"$1/cmdline"
    case $gn_x in *--version | *configdump | *configdefault) return 1 ;; esac
    while read -r gn_k; do
        case $gn_k in */user.slice/*) return 1 ;; esac
    done <"$1/cgroup"
    return 0
} 2>/dev/null

# Sets PIDS to the processes with one of these names, except those in containers: a laptop that runs kind lists the
# kubelets of its nodes. Processes that cannot be compared for lack of privileges are included.
# shellcheck disable=SC3013 # -ef: as -nt above
pids() {
    PIDS=
    for gn_f in "$ROOT"/proc/[0-9]*; do
        gn_b=
        read -r gn_b <"$gn_f/comm"
        for gn_t; do
            [ "$gn_b" = "$gn_t" ] || continue
            if [ -h "$gn_f/ns/pid" ] && [ ! "$gn_f/ns/pid" -ef "$ROOT/proc/self/ns/pid" ]; then
                gn_a=$(readlink "$ROOT/proc/self/ns/pid") gn_c=$(readlink "$gn_f/ns/pid")
                [ -z "$gn_a" ] || [ -z "$gn_c" ] || [ "$gn_a" = "$gn_c" ] || continue
            fi
            gn_system "$gn_f" && PIDS=$PIDS${PIDS:+$NL}${gn_f##*/}
        done
    done 2>/dev/null
    [ -n "$PIDS" ]
}

processes() {
    ! pids "$@" || echo "$PIDS"
}

# host_network /proc/N: false for a process in a pod's own network namespace. Any pod can name a binary "etcd"; control
# plane pods use the host network.
# shellcheck disable=SC3013 # -ef: as -nt above
host_network() { [ ! -e "$1/ns/net" ] || [ "$1/ns/net" -ef "$ROOT/proc/1/ns/net" ]; }

# Is a process with this name running, in a pod or on the host? The kernel keeps 15 characters of a name.
runs() {
    for gn_f in "$ROOT"/proc/[0-9]*; do
        gn_b=
        read -r gn_b <"$gn_f/comm"
        [ -n "$gn_b" ] && case $1 in "$gn_b"*) ;; *) false ;; esac || continue
        [ "$gn_b" = "$1" ] || [ "${#gn_b}" = 15 ] || continue
        host_network "$gn_f" || continue
        while read -r gn_k; do
            case $gn_k in *kubepods* | *crio-* | */docker*) return 0 ;; esac
        done <"$gn_f/cgroup"
        gn_system "$gn_f" && return 0
    done 2>/dev/null
    return 1
}

# Sockets in kubeadm search order. Connecting to the socket of a stopped cri-dockerd would make systemd start it, so
# that is avoided.
cri() {
    have_cri || return 1
    for gn_v in ${CONTAINERD_ADDRESS-} /run/containerd/containerd.sock /run/crio/crio.sock /run/cri-dockerd.sock \
        /run/k3s/containerd/containerd.sock /run/k0s/containerd.sock; do
        if [ -e "$ROOT$gn_v" ]; then
            case $gn_v in */cri-dockerd.sock) pids cri-dockerd || return 1 ;; esac
            crictl --timeout 4s --runtime-endpoint "unix://$gn_v" --image-endpoint "unix://$gn_v" "$@"
            return
        fi
    done
    crictl --timeout 4s "$@"
}
