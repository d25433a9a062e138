package dev.praetor.base.time;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A binary heap of tasks by due time. The times are in a separate array, so adding a task touches no other task's
 * memory. Not thread-safe.
 */
final class DueHeap {

    private static final int MIN_CAPACITY = 64;

    private long[] deadlines = new long[MIN_CAPACITY];
    private @Nullable WaitingTask[] tasks = new WaitingTask[MIN_CAPACITY];
    private int size;

    int size() {
        return size;
    }

    /** Returns the earliest due time, or {@link Long#MAX_VALUE} if the heap is empty. */
    long firstDue() {
        return size == 0 ? Long.MAX_VALUE : deadlines[0];
    }

    /** The task that is due first. */
    @Nullable
    WaitingTask first() {
        return tasks[0];
    }

    void add(WaitingTask task) {
        if (size == deadlines.length) {
            resize(size * 2);
        }
        size++;
        rise(size - 1, task);
    }

    /** Removes the task that is due first; there must be one. */
    void removeFirst() {
        size--;
        WaitingTask last = tasks[size];
        tasks[size] = null;
        if (size > 0 && last != null) {
            sink(0, last);
        }
    }

    /** Removes all canceled tasks and returns their number. */
    int removeTaken() {
        int kept = 0;
        for (int place = 0; place < size; place++) {
            WaitingTask task = tasks[place];
            if (task != null && !task.isTaken()) {
                tasks[kept] = task;
                deadlines[kept] = task.dueNanos;
                kept++;
            }
        }
        int removed = size - kept;
        Arrays.fill(tasks, kept, size, null);
        size = kept;
        if (size < deadlines.length / 4) {
            resize(Math.max(MIN_CAPACITY, size * 2));
        }
        for (int place = size / 2 - 1; place >= 0; place--) {
            WaitingTask task = tasks[place];
            if (task != null) {
                sink(place, task);
            }
        }
        return removed;
    }

    private void resize(int capacity) {
        deadlines = Arrays.copyOf(deadlines, capacity);
        tasks = Arrays.copyOf(tasks, capacity);
    }

    /** Sifts a task up from an index. */
    private void rise(int from, WaitingTask task) {
        int place = from;
        while (place > 0) {
            int parent = (place - 1) / 2;
            if (deadlines[parent] <= task.dueNanos) {
                break;
            }
            move(parent, place);
            place = parent;
        }
        put(task, place);
    }

    /** Sifts a task down from an index. */
    private void sink(int from, WaitingTask task) {
        int place = from;
        while (2 * place + 1 < size) {
            int child = 2 * place + 1;
            if (child + 1 < size && deadlines[child + 1] < deadlines[child]) {
                child++;
            }
            if (task.dueNanos <= deadlines[child]) {
                break;
            }
            move(child, place);
            place = child;
        }
        put(task, place);
    }

    private void move(int from, int to) {
        deadlines[to] = deadlines[from];
        tasks[to] = tasks[from];
    }

    private void put(WaitingTask task, int place) {
        deadlines[place] = task.dueNanos;
        tasks[place] = task;
    }
}
