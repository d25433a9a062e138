# Creates the JVM's ahead-of-time caches for `praetor --make-cache`. The launcher sources this file.
# Variables that are not set here come from the launcher.
# shellcheck shell=sh disable=SC2154

# Keep CPU-specific machine code out of the caches. Java 25 does not validate it and crashes on an older CPU.
any_processor='-XX:-AOTAdapterCaching -XX:-AOTStubCaching'

# Runs a command and waits for it. Unlike a foreground command, `wait` lets the shell handle a signal immediately.
interruptible() {
    "$@" &
    step=$!
    wait $step
    status=$? step=
    return $status
}

# Kills the processes of an unfinished training run and deletes its files. A JVM that is writing its cache has a child
# process.
abort_training() {
    for process in $step $server $peer $dev $client; do
        # shellcheck disable=SC2046
        kill -9 "$process" $(cat /proc/"$process"/task/*/children 2>/dev/null || pgrep -P "$process" 2>/dev/null) 2>/dev/null
    done
    wait
    rm -rf "$cache.new"
}

# Creates the working directory, which doubles as a lock against concurrent training runs.
lock_training() {
    if ! [ -w "$home" ]; then
        say "cannot create the startup cache: $home is not writable. Run --make-cache as the owner of that directory."
        return 1
    fi
    # Remove the leftovers of a training run that was killed.
    [ -z "$(find "$cache.new" -prune -mmin +5 2>/dev/null)" ] || rm -rf "$cache.new"
    error=$(mkdir "$cache.new" 2>&1) && return
    [ ! -d "$cache.new" ] || error="another process is creating it. If none is running, delete $cache.new"
    say "cannot create the startup cache: $error"
    return 1
}

# start_trained NAME PORT RPC_PORT [FLAG...]: starts an agent that records the classes and methods it uses and writes
# NAME.aot when it exits. The exception is `peer`, which records nothing.
start_trained() {
    name=$1 first=$2 rpc=$3
    shift 3
    recording=-XX:AOTCacheOutput=$cache.new/$name.aot
    [ "$name" != peer ] || recording=-XX:TieredStopAtLevel=1
    # Only a server needs the profiles that the optimizing compiler collects. A method that ran at level 2 in training
    # starts there too, as quick code without profiling, and is optimized only once it has been called very often.
    compilation=-XX:TieredStopAtLevel=2 thresholds=''
    # The server trains with its usual inlining, but with the JVM's default thresholds.
    [ "$name" != agent ] || compilation=@$jvm/server.options thresholds=-XX:CompileThresholdScaling=1
    # shellcheck disable=SC2086
    "$jdk/bin/java" "@$jvm/common.options" $mitigation $collector "$compilation" $thresholds "$libraries" -Xms48m "@$jvm/server-heap.options" \
        $any_processor -XX:CompileCommandFile="$home/lib/not-trained" "$recording" -cp "$classpath" $main agent -node "$name" \
        -bind "$address" -client "$address" -hcl "ports { http = $first  https = $((first + 1))  dns = $((first + 2))
            grpc = $((first + 3))  grpc_tls = $((first + 4))  server = $rpc  serf_lan = $((first + 6))  serf_wan = $((first + 7)) }" \
        "$@" >"$cache.new/$name.log" 2>&1 </dev/null &
}

# run_java ARGUMENT...: runs a class with the options of a command.
run_java() {
    # shellcheck disable=SC2086
    interruptible "$jdk/bin/java" "@$jvm/common.options" $mitigation $collector "@$jvm/command.options" $sizes "$libraries" -cp "$classpath" "$@"
}

# use_trained NAME PID PORT [PEER_PORT]: sends typical client traffic to an agent.
use_trained() {
    run_java dev.praetor.cli.training.Training "$1" "$2" "$address" "$3" ${4:+"$4"} >>"$cache.new/$1.log" 2>&1
}

# train_commands PID PORT: records the cache for commands by running some against an agent. Their output includes the
# management token, and other users can read the logs, so only errors are logged.
train_commands() {
    export CONSUL_HTTP_ADDR="$address:$2"
    # shellcheck disable=SC2086
    run_java $any_processor -XX:AOTCacheOutput="$cache.new/command.aot" dev.praetor.cli.training.CommandTraining \
        "$1" "https://$address:$(($2 + 1))" "$cluster/commands" >/dev/null 2>"$cache.new/command.log"
}

# Records the cache for commands against an in-memory server of their own.
train_commands_alone() {
    configure_cluster
    start_trained peer "$port" $((port + 5)) -dev -config-dir "$cluster"
    peer=$!
    train_commands $peer "$port"
    trained=$?
    kill -9 $peer 2>/dev/null
    wait $peer 2>/dev/null
    peer=''
    return $trained
}

fail_training() {
    cat "$cache.new"/*.log >&2
    say 'cannot create the startup cache: the training run failed with the output above'
    abort_training
}

# Identifies the build. The container image has no cksum, but its jars never change.
checksums() {
    cksum "$home"/lib/praetor-*.jar 2>/dev/null
}

# Takes the lock and picks a loopback address and eight ports for each agent.
begin_training() {
    cache=$home/cache
    lock_training || return 1
    step='' server='' peer='' dev='' client=''
    # Background processes of a script ignore Ctrl-C, so they have to be stopped here.
    trap 'abort_training; exit 1' HUP INT TERM
    trained_build=$(checksums)
    # Only Linux has more than one loopback address by default.
    address=127.0.0.1
    [ "$(uname)" != Linux ] || address=127.$((1 + $$ / 62500 % 250)).$(($$ / 250 % 250 + 1)).$(($$ % 250 + 1))
    # Avoid the default ports: another agent on this machine may be listening on them on all addresses.
    port=$((20000 + $$ % 375 * 32))
    peer_port=$((port + 8)) client_port=$((port + 16)) dev_port=$((port + 24))
    # The user's settings are meant for another cluster.
    # shellcheck disable=SC2046
    unset CONSUL_HTTP_ADDR $(env | sed -nE 's/^((CONSUL|PRAETOR)_[A-Z_]*)=.*/\1/p')
}

# Waits for the stopped agents to write their caches, then replaces the current caches. They are valid for one JDK build.
end_training() {
    # shellcheck disable=SC2086
    wait $client $server $peer $dev
    trap - HUP INT TERM
    # The JVM would not notice that the cached classes are out of date.
    if [ "$(checksums)" != "$trained_build" ]; then
        say 'cannot create the startup cache: Praetor was rebuilt or upgraded during the training run'
        rm -rf "$cache.new"
        return 1
    fi
    rm -rf "$cache.new/cluster" "$cache.new"/*.log
    cp "$jdk/release" "$cache.new/jdk"
    rm -rf "$cache"
    mv "$cache.new" "$cache"
}

# Writes the configuration of a cluster with TLS, gossip encryption and ACLs to the directory `cluster`, and exports the
# settings that its clients need.
configure_cluster() {
    cluster=$cache.new/cluster
    mkdir -m 700 "$cluster"
    # One random value serves as the management token and the gossip key.
    CONSUL_HTTP_TOKEN=$(head -c 32 /dev/urandom | base64)
    export CONSUL_HTTP_TOKEN CONSUL_CACERT="$cluster/consul-agent-ca.pem" CONSUL_TLS_SERVER_NAME=server.dc1.consul
    (cd "$cluster" && run_java "$main" tls ca create && run_java "$main" tls cert create -server) >"$cache.new/setup.log" 2>&1
    cat >"$cluster/common.json" <<END
{"encrypt": "$CONSUL_HTTP_TOKEN", "retry_join": ["$address:$((port + 6))"], "retry_interval": "200ms",
 "telemetry": {"prometheus_retention_time": "1m"},
 "acl": {"enabled": true, "default_policy": "deny", "tokens": {"agent": "$CONSUL_HTTP_TOKEN", "dns": "$CONSUL_HTTP_TOKEN"}},
 "tls": {"defaults": {"ca_file": "$CONSUL_CACERT", "verify_outgoing": true}, "internal_rpc": {"verify_server_hostname": true}}}
END
    cat >"$cluster/server.hcl" <<END
server = true
ui_config { enabled = true }
auto_encrypt { allow_tls = true }
acl { tokens { initial_management = "$CONSUL_HTTP_TOKEN" } }
tls {
  defaults { cert_file = "$cluster/dc1-server-consul-0.pem"  key_file = "$cluster/dc1-server-consul-0-key.pem" }
  internal_rpc { verify_incoming = true }
}
END
}

# Creates all caches by running two servers, a client agent and a development agent under load, and some commands.
train() {
    begin_training || return 1
    configure_cluster
    start_trained agent "$port" $((port + 5)) -data-dir "$cluster/agent" -config-dir "$cluster" -bootstrap-expect 2
    server=$!
    start_trained peer "$peer_port" $((peer_port + 5)) -data-dir "$cluster/peer" -config-dir "$cluster" -bootstrap-expect 2
    peer=$!
    if ! use_trained agent $server "$port" "$peer_port"; then
        fail_training
        return 1
    fi
    start_trained dev "$dev_port" $((dev_port + 5)) -dev
    dev=$!
    start_trained client "$client_port" $((port + 5)) -data-dir "$cluster/client" -config-file "$cluster/common.json" -hcl 'auto_encrypt { tls = true }'
    client=$!
    train_commands $server "$port"
    if ! use_trained client $client "$client_port"; then
        fail_training
        return 1
    fi
    # Each agent writes its cache on exit.
    kill $client $server $peer 2>/dev/null
    use_trained dev $dev "$dev_port"
    kill $dev 2>/dev/null
    end_training
}

# Creates only the caches for `agent -dev` and for commands, which takes a fraction of the time.
train_dev() {
    begin_training || return 1
    start_trained dev "$dev_port" $((dev_port + 5)) -dev
    dev=$!
    if ! use_trained dev $dev "$dev_port"; then
        fail_training
        return 1
    fi
    kill $dev 2>/dev/null
    train_commands_alone
    end_training
}
