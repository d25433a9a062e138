# Writes to the guest, cuts its power and checks what survived. Requests come from outside the guest, so the record of acknowledged
# writes survives, and a cut follows its response at once.
# shellcheck shell=bash disable=SC2154
cuts=0
: >acknowledged

# Like `api`, for the guest's agent.
remote() {
    curl -sS -m "$patience" --fail-with-body -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" "http://$guest_address:8500/v1/$1" "${@:2}"
}

# write NAME: stores a key whose value is its name.
write() {
    [ "$(remote "kv/written/$1" -X PUT -d "$1" -m 30)" = true ] && echo "$1" >>acknowledged
}

# Starts four writers, which run until the next cut, and waits until they have made progress.
start_writers() {
    local writer target=$(($(wc -l <acknowledged) + 50))
    for writer in a b c d; do
        (
            number=0
            until [ -e "cut-$cuts" ]; do write "$cuts-$writer-$((number++))"; done
        ) 2>/dev/null &
    done
    eventually "[ \$(wc -l <acknowledged) -ge $target ]"
}

# Cuts the power, and waits until the agent has started by itself.
cut_and_boot() {
    power_off
    touch "cut-$((cuts++))"
    # Requests in flight must not reach the next boot.
    pending_requests | xargs -r kill 2>/dev/null
    power_on
    eventually 'remote status/leader | grep :8300'
}

pending_requests() {
    ss -Htnp dst "$guest_address:8500" | grep -oP 'pid=\K\d+'
}

# Fails if an acknowledged write is missing, or if the agent needed a second start or has reported damage.
verify() {
    local lost
    eventually "remote 'kv/written/?recurse&consistent' >stored"
    lost=$(jq -r '.[].Value | @base64d' stored | sort | comm -13 - <(sort -u acknowledged))
    [ -z "$lost" ] || { echo "lost acknowledged writes: $lost"; return 1; }
    on "$guest" <<'END'
        journalctl -u praetor -p warning -o cat | tee /run/warnings
        [ "$(unit NRestarts)" = 0 ] && ! grep -iE 'damage|corrupt|repair|unreadable|discarding|failed (to read|decoding)|unable to load' /run/warnings
END
}

power_cut() {
    cut_and_boot && verify
}

# freeze_when CONDITION: stops the agent at a moment when the condition holds in the guest, so that the next cut hits that moment.
freeze_when() {
    on "$guest" <<END
        pid=\$(unit MainPID)
        until $1 && kill -STOP \$pid && $1; do
            [ \$SECONDS -lt $patience ] || give_up 'the moment for the power cut never came'
            kill -CONT \$pid
            sleep 0.02
        done
END
}

# cut_during_restore PERCENT: cuts once the agent has written that much of a snapshot's size. It stores the upload first, and then appends it to the log.
# The first and the last key must both be restored, or neither.
cut_during_restore() {
    # shellcheck disable=SC2016 # The guest expands it.
    local written='$(sed -n "s/^wchar: //p" /proc/$pid/io)' target restore state
    mark changed || return
    target=$(($(on "$guest" <<<"pid=\$(unit MainPID); echo $written") + $(stat -c %s restore.snap) * $1 / 100))
    remote snapshot -T restore.snap --limit-rate 2M &
    restore=$!
    freeze_when "[ $written -ge $target ]" && power_cut || return
    ! wait $restore || { echo 'the restore finished before the cut'; return 1; }
    state=$(marks)
    echo "$state"
    [[ $state == 'saved saved' || $state == 'changed changed' ]]
}

mark() {
    remote kv/a -X PUT -d "$1" && remote kv/z -X PUT -d "$1"
}

marks() {
    echo "$(remote 'kv/a?raw') $(remote 'kv/z?raw')"
}
