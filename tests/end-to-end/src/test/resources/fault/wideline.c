/*
 * Simulates a WAN link with a TUN device. Each packet routed into the device comes back out after a fixed delay, in order, and some
 * packets are dropped. Bandwidth is unlimited.
 *
 * Usage: wideline DEVICE DELAY_MICROS LOST_OF_10000 SEED
 *
 * Creates the device, prints "ready", and exits when standard input is closed. Needs /dev/net/tun and permission to create devices, which
 * unprivileged users have in their own network namespaces.
 *
 * Build: cc -std=c23 -O2 -o wideline wideline.c
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <poll.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

/* The maximum number of packets in flight. Further packets are dropped, as in a router with a full buffer. */
static constexpr int MAX_PACKETS = 4096;
static constexpr int MAX_PACKET_BYTES = 2048;
static constexpr int READ_BATCH = 64;

struct packet {
    int64_t due; /* nanoseconds */
    ssize_t length;
    char bytes[MAX_PACKET_BYTES];
};

/* A ring buffer of `held` packets in flight, starting at `oldest`. The next packet is read into the slot after them. */
static struct packet ring[MAX_PACKETS + 1];
static size_t oldest;
static size_t held;

static int64_t delay;
static uint64_t lost_of_10000;
static uint64_t random_state;

static int64_t now() {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return (int64_t) time.tv_sec * 1000000000 + time.tv_nsec;
}

/* SplitMix64, for reproducible packet loss. */
static uint64_t next_random() {
    uint64_t mixed = random_state += 0x9e3779b97f4a7c15;
    mixed = (mixed ^ mixed >> 30) * 0xbf58476d1ce4e5b9;
    mixed = (mixed ^ mixed >> 27) * 0x94d049bb133111eb;
    return mixed ^ mixed >> 31;
}

static int make_device(const char *name) {
    struct ifreq request = {.ifr_flags = IFF_TUN | IFF_NO_PI};
    int device = open("/dev/net/tun", O_RDWR | O_NONBLOCK | O_CLOEXEC);
    if (device < 0) {
        return -1;
    }
    strncpy(request.ifr_name, name, IFNAMSIZ - 1);
    return ioctl(device, TUNSETIFF, &request) < 0 ? -1 : device;
}

/* Reads one packet from the device. Returns false if there is none. */
static bool read_packet(int device) {
    struct packet *next = &ring[(oldest + held) % (MAX_PACKETS + 1)];
    next->length = read(device, next->bytes, MAX_PACKET_BYTES);
    if (next->length <= 0) {
        return false;
    }
    next->due = now() + delay;
    if (next_random() % 10000 >= lost_of_10000 && held < MAX_PACKETS) {
        held++;
    }
    return true;
}

/* Delivers the oldest packet. Returns false if no packet is due. */
static bool deliver_packet(int device) {
    if (held == 0 || ring[oldest].due > now()) {
        return false;
    }
    if (write(device, ring[oldest].bytes, (size_t) ring[oldest].length) < 0) {
        /* A packet that the kernel rejects counts as lost. */
    }
    oldest = (oldest + 1) % (MAX_PACKETS + 1);
    held--;
    return true;
}

int main(int count, char **arguments) {
    if (count != 5) {
        fprintf(stderr, "usage: wideline DEVICE DELAY_MICROS LOST_OF_10000 SEED\n");
        return 2;
    }
    delay = strtoll(arguments[2], nullptr, 10) * 1000;
    lost_of_10000 = strtoull(arguments[3], nullptr, 10);
    random_state = strtoull(arguments[4], nullptr, 10);
    int device = make_device(arguments[1]);
    if (device < 0) {
        fprintf(stderr, "/dev/net/tun: %s\n", strerror(errno));
        return 1;
    }
    printf("ready\n");
    fflush(stdout);

    struct pollfd sources[] = {{.fd = device, .events = POLLIN}, {.fd = STDIN_FILENO, .events = POLLIN}};
    while (sources[1].revents == 0) {
        for (int taken = 0; taken < READ_BATCH && read_packet(device); taken++) {
        }
        while (deliver_packet(device)) {
        }
        int64_t left = held == 0 ? 0 : ring[oldest].due - now();
        struct timespec pause = {.tv_nsec = left > 0 ? left % 1000000000 : 0, .tv_sec = left > 0 ? left / 1000000000 : 0};
        if (ppoll(sources, 2, held == 0 ? nullptr : &pause, nullptr) < 0 && errno != EINTR) {
            return 1;
        }
    }
    return 0;
}
