# Replaces one machine of packages/machines.sh with a QEMU guest. Its only network is the bridge of those machines, in the page's private namespace.
# shellcheck shell=bash disable=SC2154,SC2034
patience=600
# As in most tests, the service runs without the optimizing compiler, which would keep the guest busy for minutes.
guest_java_options='-XX:TieredStopAtLevel=1 -XX:-AOTReplayTraining -XX:CompileThresholdScaling=2'
guest_files=$PWD/scratch/guest
packages=$checkout/packaging/packages/target
ln -s "$packages"/praetor_*_amd64.deb installed.deb

# Makes the guest's clock count instructions, so that its programs meet their timeouts however slow the host is.
# The clock then falls behind, so this suits only a guest that talks to no agent outside. Call it before create_guest.
slow_down_clock() {
    clock_options=(-icount shift=1)
}

# create_guest MACHINE FILE...: boots a new Debian system with that machine's name and address, and with the files in /root.
# A package named installed.deb is installed beforehand, which is much faster than in the guest.
create_guest() {
    guest_address=$(on "$1" <<<'ip -o -4 address show dev eth0' | grep -o '10\.0\.0\.[0-9]*')
    guest=$1
    unset "machines[$1]"
    # In a condition, the subshell would ignore `set -e`.
    (
        set -e
        ip link delete "to-$guest"
        ip tuntap add guest mode tap
        ip link set guest master lan up
        create_disk "${@:2}"
    )
    [ -e "$guest_files/disk" ] || give_up 'cannot create the guest'
    power_on
}

create_disk() {
    local root=$guest_files/root
    mkdir -p "$guest_files"/{root,upper,work}
    mount -t overlay -o "lowerdir=$(realpath base-system),upperdir=$guest_files/upper,workdir=$guest_files/work" overlay "$root"
    cp -RL "$@" "$root/root"
    ssh-keygen -q -t ed25519 -N '' -f "$guest_files/key"
    install -D -m 600 "$guest_files/key.pub" "$root/root/.ssh/authorized_keys"
    echo "$guest_address $(cat "$root/etc/ssh/ssh_host_ed25519_key.pub")" >"$guest_files/known_hosts"
    echo 'UsePAM no' >"$root/etc/ssh/sshd_config.d/test.conf"
    echo "$guest" >"$root/etc/hostname"
    printf '127.0.0.1 localhost\n127.0.1.1 %s\n' "$guest" >"$root/etc/hosts"
    tr -d - </proc/sys/kernel/random/uuid >"$root/etc/machine-id"
    # With a loopback address here, container engines would fall back to public resolvers.
    rm -f "$root/etc/resolv.conf"
    echo "nameserver $guest_address" >"$root/etc/resolv.conf"
    network_unit >"$root/etc/systemd/system/lan.service"
    echo "PRAETOR_JAVA_OPTIONS=$guest_java_options" >"$root/etc/default/praetor"
    # The syncs of a persistent journal would also save what the agent has failed to sync.
    rm -r "$root/var/log/journal"
    mount -t proc proc "$root/proc"
    chroot "$root" systemctl --quiet --root=/ enable lan.service
    shorten_boot "$root"
    [ ! -e "$root/root/installed.deb" ] || chroot "$root" dpkg --install /root/installed.deb
    umount "$root/proc"
    mke2fs -q -t ext4 -E lazy_itable_init=0 -d "$root" "$guest_files/partial" 6G
    mv "$guest_files/partial" "$guest_files/disk"
}

# Takes the place of udev and a network manager, which would double the boot time.
network_unit() {
    cat <<END
[Unit]
Wants=network.target
Before=network.target
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=sh -c 'modprobe virtio_net && ip address add $guest_address/24 dev eth0 && ip link set eth0 up'
ExecStop=ip link set eth0 down
[Install]
WantedBy=multi-user.target
END
}

# Removes the work that no test needs. Docker, D-Bus, systemd-logind and systemd-resolved start on demand.
shorten_boot() {
    rm -r "$1"/etc/systemd/system/{timers,sysinit,getty,default}.target.wants "$1"/etc/systemd/system/multi-user.target.wants/{nginx,docker,containerd}.service
    rm -r "$1"/usr/lib/systemd/{system-generators,system/{sysinit,multi-user,local-fs,timers}.target.wants}
    find "$1/usr/lib/systemd/system/sockets.target.wants" -name 'systemd-*' ! -name 'systemd-journald*' -delete
    mkdir "$1/etc/systemd/system/ssh.service.d"
    printf '[Service]\nExecStartPre=\n' >"$1/etc/systemd/system/ssh.service.d/quick.conf"
    sed -i -E '/^(SystemCall|Restrict|MemoryDeny|Lock|Protect|IPAddress)/d' "$1/usr/lib/systemd/system/systemd-journald.service"
    printf '[Journal]\nReadKMsg=no\n' >"$1/etc/systemd/journald.conf"
}

# The kernel options keep unsynced changes in the guest's memory for an hour, so that a power cut loses them however slow the test is.
power_on() {
    local options='root=/dev/nvme0n1 rootfstype=ext4 rootwait rw console=ttyS0 quiet net.ifnames=0 no_timer_check nvme_core.io_timeout=600 systemd.default_timeout_start_sec=600'
    options+=' rootflags=commit=3600,noauto_da_alloc sysctl.vm.dirty_writeback_centisecs=0'
    # With fixed addresses, QEMU translates a library once instead of for each process.
    options+=' norandmaps mitigations=off init_on_alloc=0 cryptomgr.notests lsm=apparmor audit=0 noreplace-smp rodata=off'
    options+=' initcall_blacklist=tracer_init_tracefs,trace_eval_init,ftrace_check_for_weak_functions,init_kprobe_trace,slab_sysfs_init'
    qemu-system-x86_64 -nodefaults -accel tcg -cpu Nehalem,+rdrand -smp 1 -m 3072 -display none -serial file:console.log -no-reboot \
        -netdev tap,id=lan,ifname=guest,script=no,downscript=no -device virtio-net-pci,netdev=lan,romfile= \
        -drive "file=$guest_files/disk,format=raw,if=none,id=disk" -device nvme,drive=disk,serial=disk -kernel base-system/boot/vmlinuz-* \
        "${clock_options[@]}" -append "$options" >qemu.log 2>&1 &
    qemu=$!
    rm -f "$guest_files/ssh"
    # Later commands share this connection, because a handshake is slow.
    eventually "! kill -0 $qemu || guest_ssh -MNf >ssh.log 2>&1"
    kill -0 "$qemu" || give_up 'QEMU has exited'
}

# Discards the guest's memory, including its page cache.
power_off() {
    kill -KILL "$qemu"
    await_power_off
}

await_power_off() {
    wait "$qemu" 2>/dev/null
    guest_ssh -O exit 2>/dev/null || true
}

reboot_guest() {
    guest_ssh systemctl reboot &
    await_power_off
    power_on
}

guest_ssh() {
    ssh -F none -i "$guest_files/key" -S "$guest_files/ssh" -o "UserKnownHostsFile=$guest_files/known_hosts" -o BatchMode=yes -o ConnectTimeout=30 \
        -o KexAlgorithms=curve25519-sha256 "root@$guest_address" "$@"
}

# Implements `on`. Commands inherit $CONSUL_HTTP_TOKEN and the functions below. Their own exports last until the next boot.
on_guest() {
    local commands
    commands=$(cat)
    echo "$SECONDS s: $commands" >>guest-commands.log
    guest_ssh "$(declare -p patience CONSUL_HTTP_TOKEN 2>/dev/null; declare -f api eventually unit)
        retry_pause=2
        give_up() { echo \"\$*\"; exit 99; }
        [ ! -e /run/session ] || . /run/session
        trap 'export -p >/run/session' EXIT
        $commands" </dev/null
    local status=$?
    [ $status != 99 ] || give_up "gave up on $guest"
    return $status
}

# unit PROPERTY: prints a property of the service.
unit() {
    systemctl show praetor --value --property "$1"
}

copy_to_guest() {
    tar -c "$@" | guest_ssh tar -x
}

print_guest_logs() {
    # shellcheck disable=SC2016 # The guest expands it.
    guest_ssh 'journalctl -n 80; [ ! -e /run/docker.pid ] || for each in $(docker ps -aq); do docker logs -n 30 $each; done' </dev/null 2>&1 | cut -c -300
}
