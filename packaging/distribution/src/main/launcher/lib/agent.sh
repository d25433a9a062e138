# Chooses an agent's JVM options from its role and its limits. The launcher sources this file, and calls `size_agent` and
# `choose_collector`. Variables that are not set here come from the launcher, which also uses the results.
# docs/operate/setup/sizing.md#jvm-options explains the numbers.
# shellcheck shell=sh disable=SC2034,SC2154

# Prints the configuration files at a path. Only the agent may read a pipe, so a pipe counts as a server's file.
configuration() {
    [ -f "$1" ] || [ -d "$1" ] || echo 'server = true'
    for file in "$1" "$1"/*; do
        case $file in
            "$1" | *.hcl | *.json) [ -f "$file" ] && cat <"$file" && echo ;;
        esac
    done 2>/dev/null
}

# Searches `text` for a word that matches a pattern, ignoring case, quotes, line breaks and lines that are comments.
mentions() {
    printf '\n%s\n' "$text" | LC_ALL=C sed -E '/^[[:space:]]*(#|\/\/)/d' | LC_ALL=C tr '\t\r\n"' '    ' | LC_ALL=C grep -qiE "[^a-z_]$1"
}

# Sets `role` to server, client or dev. This does not parse the configuration: unless a flag or join token decides, any
# text that looks like `server = true` makes a server. A server's options suit every agent and only use more memory,
# whereas a client's would slow a server down. The agent warns if it is a server with a client's options.
find_role() {
    flag='' text='' dev='' token='' previous='' assumed=true
    [ "$1" != agent ] || assumed=false
    for option; do
        # Turn "--name value" into "-name=value".
        option=$previous$option previous=
        case $option in
            --*) option=${option#-} ;;
        esac
        case $option in
            -hcl | -config-file | -config-dir) previous=$option= ;;
            -dev | -dev=[1tT]*) dev=yes assumed=true ;;
            -server | -server=[1tT]*) flag=true ;;
            -server=*) flag=false ;;
            -hcl=*) text=$(printf '%s\n' "$text" "${option#*=}") ;;
            -config-file=?* | -config-dir=?*) text=$(printf '%s\n' "$text" && configuration "${option#*=}" | tr -d '\0') ;;
            -config-format*) assumed=true ;;
            @*) [ -f "${option#@}" ] && [ -r "${option#@}" ] && read -r token <"${option#@}" ;;
            ptj1_*) token=$option ;;
        esac
    done
    if mentions 'server *([=:] *(t|1[^0-9]|#|/[/*])|/\*)'; then
        assumed=true
    elif mentions 'server *[=:] *f'; then
        assumed=false
    fi
    # The first byte of a join token is 1 for a server.
    case $token in
        ptj1_AA*) flag=false ;;
        ptj1_AQ*) flag=true ;;
    esac
    case ${flag:-$assumed}:$dev in
        false:*) role=client ;;
        *:yes) role=dev ;;
        *) role=server ;;
    esac
}

# Reads a cgroup file into `value` and `period`. Fails if the file is missing or sets no limit.
read_limit() {
    [ -r "$1" ] && read -r value period <"$1" && [ "$value" -gt 0 ] 2>/dev/null
}

lower_memory() {
    [ $(($1 >> 20)) -ge "$memory" ] || memory=$(($1 >> 20))
}

# Sets `memory` (MiB) and `cpu` (thousandths of a core) to the lowest limits of this process's cgroups and their
# ancestors, and `machine` to the machine's memory. Systems other than Linux count as large and unlimited.
find_limits() {
    machine=16777216
    [ ! -r /proc/meminfo ] || read -r _ machine _ </proc/meminfo
    machine=$((machine / 1024))
    memory=$machine cpu=1000
    [ -r /proc/self/cgroup ] || return 0
    while IFS=: read -r _ controllers group; do
        case ,$controllers, in
            ,,) mount=/sys/fs/cgroup ;;
            *,memory,*) mount=/sys/fs/cgroup/memory ;;
            *,cpu,*) mount=/sys/fs/cgroup/cpu ;;
            *) continue ;;
        esac
        group=${group%/}/
        while [ -n "$group" ]; do
            group=${group%/*}
            for file in max high limit_in_bytes; do
                ! read_limit "$mount$group/memory.$file" || lower_memory "$value"
            done
            # With cgroup v1, a container may not see the ancestor that has the limit, such as an ECS task.
            [ ! -r "$mount$group/memory.stat" ] || while read -r name value; do
                [ "$name" != hierarchical_memory_limit ] || lower_memory "$value"
            done <"$mount$group/memory.stat"
            if read_limit "$mount$group/cpu.max" || { read_limit "$mount$group/cpu.cfs_quota_us" && read -r period <"$mount$group/cpu.cfs_period_us"; }; then
                [ $((value * 1000 / period)) -ge "$cpu" ] || cpu=$((value * 1000 / period))
            fi
        done
    done </proc/self/cgroup
}

# size_agent ARGUMENT...: sets the role, the maximum heap, and the options that do not depend on the collector.
size_agent() {
    find_role "$@"
    find_limits
    minimum=192
    [ $role != client ] || minimum=96
    if [ "$memory" -lt $minimum ]; then
        say "the memory limit is $memory MiB, but a $role agent needs at least $minimum MiB and may be killed. Raise the limit." 4
    fi
    if [ "$cpu" -lt 100 ]; then
        say "the CPU limit is ${cpu}m, but an agent needs at least 100m (a tenth of a core) to respond in time. Raise the limit." 4
    fi

    heap=$((memory / 4))
    if [ "$memory" -lt "$machine" ]; then
        heap=$((memory / 2))
        # A client needs 45 MiB outside its heap, and stalls unless about 20 MiB of mapped code stay resident too.
        [ $role != client ] || [ "$memory" -ge 128 ] || heap=$((memory > 88 ? memory - 64 : 24))
        # A larger heap would need 64-bit references, and hold less.
        [ "$heap" -le 31744 ] || heap=31744
        heap_flag=-Xmx${heap}m
    fi

    compilation=$role
    [ "$memory" -ge 512 ] && [ "$cpu" -ge 500 ] || compilation=limited
    role_flags="@agent @$compilation -Dpraetor.role=$role"
}

# Runs after a user's options have been applied, because they may change the heap or rule out G1.
choose_collector() {
    if [ "$role" = client ]; then
        [ "$heap" -lt 128 ] || [ -z "$with_g1" ] || collector=@g1 sizes='-Xms48m @client-heap'
    elif [ "$role" = server ] && [ "$heap" -gt 256 ] && [ -n "$with_g1" ]; then
        # A small young generation keeps pauses short.
        collector=@g1 sizes="-Xms$((heap < 512 ? 256 : 512))m -XX:MaxNewSize=$((24 + heap / 256))m"
        # In G1's smallest regions, a 512 KiB value takes twice its size, so the heap would fill before the state's quota.
        [ "$heap" -gt 4096 ] || collector="$collector -XX:G1HeapRegionSize=4m"
    elif [ "$heap" -ge 48 ]; then
        sizes='-Xms48m @server-heap'
    fi
}
