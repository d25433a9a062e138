# Creates the JVM's ahead-of-time caches for `praetor --make-cache`. The launcher sources this file.
# Variables that are not set here come from the launcher.
# shellcheck shell=sh disable=SC2154

# Keep CPU-specific machine code out of the caches. Java 25 does not validate it and crashes on an older CPU.
any_processor='-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching'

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
        kill -9 "$process" $(cat /proc/"$process"/task/*/children 2>/dev/null) 2>/dev/null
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

# start_trained NAME ADDRESS [FLAG...]: starts an agent that records the classes and methods it uses and writes NAME.aot
# when it exits. The exception is `peer`, the cluster's second server, which records nothing.
start_trained() {
    name=$1 address=$2
    shift 2
    recording=-XX:AOTCacheOutput=$cache.new/$name.aot
    [ "$name" != peer ] || recording=-XX:TieredStopAtLevel=1
    # shellcheck disable=SC2086
    "$jdk/bin/java" $flags $collector "$libraries" $sizes $any_processor -XX:CompileCommandFile="$home/lib/not-trained" \
        "$recording" -cp "$classpath" $main agent -node "$name" \
        -bind "$address" -client "$address" -hcl "ports { http = $port  https = $((port + 1))  dns = $((port + 2))
            grpc = $((port + 3))  grpc_tls = $((port + 4))  server = $((port + 5))  serf_lan = $((port + 6))  serf_wan = $((port + 7)) }" \
        "$@" >"$cache.new/$name.log" 2>&1 </dev/null &
}

# use_trained NAME PID ADDRESS [CA_FILE]: sends typical client traffic to an agent. Servers need CA_FILE.
use_trained() {
    name=$1 agent=$2 address=$3
    shift 3
    # shellcheck disable=SC2086
    interruptible "$jdk/bin/java" $flags $collector $command_flags $command_sizes -cp "$classpath" dev.praetor.cli.training.Training \
        "$name" "$agent" "$address" $port "$@" >>"$cache.new/$name.log" 2>&1
}

# train_commands ADDRESS: records the cache for CLI commands by running some against an agent.
train_commands() {
    # shellcheck disable=SC2086
    interruptible env CONSUL_HTTP_ADDR="$1:$port" "$jdk/bin/java" $flags $collector $command_flags $command_sizes $any_processor \
        -XX:AOTCacheOutput="$cache.new/command.aot" "$libraries" -cp "$classpath" dev.praetor.cli.training.CommandTraining >/dev/null 2>&1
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

# Takes the lock and gives each agent its own loopback address.
begin_training() {
    cache=$home/cache
    lock_training || return 1
    step='' server='' peer='' dev='' client=''
    # Background processes of a script ignore Ctrl-C, so they have to be stopped here.
    trap 'abort_training; exit 1' HUP INT TERM
    trained_build=$(checksums)
    suffix=$(($$ / 250 % 250 + 1)).$(($$ % 250 + 1))
    server_address=127.$((64 + $$ / 62500 % 64)).$suffix client_address=127.$((128 + $$ / 62500 % 64)).$suffix
    peer_address=127.$((192 + $$ / 62500 % 63)).$suffix dev_address=127.$((1 + $$ / 62500 % 63)).$suffix
    # Avoid the default ports: another agent on this machine may be listening on them on all addresses.
    port=$((20000 + $$ % 1500 * 8))
    sizes=$agent_sizes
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
    rm -rf "$cache.new/agent" "$cache.new/client" "$cache.new/peer" "$cache.new"/*.log "$cache.new"/*.pem
    cp "$jdk/release" "$cache.new/jdk"
    rm -rf "$cache"
    mv "$cache.new" "$cache"
}

# Creates all caches by running two servers and a development agent under load, a client agent and some commands.
train() {
    begin_training || return 1
    for arguments in 'ca create' 'cert create -server'; do
        # shellcheck disable=SC2086
        (cd "$cache.new" && "$jdk/bin/java" $flags $collector $command_flags $command_sizes -cp "$classpath" $main tls $arguments >/dev/null 2>&1)
    done
    # Train with a data directory, so that a restarted server is fast from its first request.
    start_trained agent "$server_address" -data-dir "$cache.new/agent" -server -bootstrap-expect 2 -ui \
        -hcl "tls { https { cert_file = \"$cache.new/dc1-server-consul-0.pem\"  key_file = \"$cache.new/dc1-server-consul-0-key.pem\" } }"
    server=$!
    start_trained peer "$peer_address" -data-dir "$cache.new/peer" -server -bootstrap-expect 2 -retry-join "$server_address:$((port + 6))" \
        -retry-interval 200ms
    peer=$!
    if ! use_trained agent $server "$server_address" "$cache.new/consul-agent-ca.pem"; then
        fail_training
        return 1
    fi
    start_trained dev "$dev_address" -dev
    dev=$!
    sizes=$client_sizes
    start_trained client "$client_address" -data-dir "$cache.new/client" -retry-join "$server_address:$((port + 6))"
    client=$!
    train_commands "$server_address"
    use_trained client $client "$client_address"
    # Stop the client first, because it leaves the cluster through the server. Each agent writes its cache on exit.
    kill $client $server $peer 2>/dev/null
    use_trained dev $dev "$dev_address"
    kill $dev 2>/dev/null
    end_training
}

# Creates only the caches for `agent -dev` and for commands, which takes a fraction of the time.
train_dev() {
    begin_training || return 1
    start_trained dev "$dev_address" -dev
    dev=$!
    if ! use_trained dev $dev "$dev_address"; then
        fail_training
        return 1
    fi
    train_commands "$dev_address"
    kill $dev 2>/dev/null
    end_training
}

# Trains only while the agent with the given process ID is running, so that no process outlives it.
train_during() {
    # An agent started for a single test exits long before training could finish.
    for _ in 1 2 3; do
        sleep 1
        kill -0 "$1" 2>/dev/null || return
    done
    "$home/praetor" --make-cache &
    training=$!
    while kill -0 $training 2>/dev/null; do
        kill -0 "$1" 2>/dev/null || kill $training
        sleep 1
    done
}
