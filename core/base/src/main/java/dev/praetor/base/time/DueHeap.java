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
        siftUp(size - 1, task);
    }

    /** Removes the task that is due first; there must be one. */
    void removeFirst() {
        size--;
        WaitingTask last = tasks[size];
        tasks[size] = null;
        if (size > 0 && last != null) {
            siftDown(0, last);
        }
    }

    /** Removes all canceled tasks and returns their number. */
    int removeCancelled() {
        int live = 0;
        for (int position = 0; position < size; position++) {
            WaitingTask task = tasks[position];
            if (task != null && !task.isTaken()) {
                tasks[live] = task;
                deadlines[live] = task.dueNanos;
                live++;
            }
        }
        int removed = size - live;
        Arrays.fill(tasks, live, size, null);
        size = live;
        if (size < deadlines.length / 4) {
            resize(Math.max(MIN_CAPACITY, size * 2));
        }
        for (int position = size / 2 - 1; position >= 0; position--) {
            WaitingTask task = tasks[position];
            if (task != null) {
                siftDown(position, task);
            }
        }
        return removed;
    }

    private void resize(int capacity) {
        deadlines = Arrays.copyOf(deadlines, capacity);
        tasks = Arrays.copyOf(tasks, capacity);
    }

    private void siftUp(int from, WaitingTask task) {
        int position = from;
        while (position > 0) {
            int parent = (position - 1) / 2;
            if (deadlines[parent] <= task.dueNanos) {
                break;
            }
            move(parent, position);
            position = parent;
        }
        put(task, position);
    }

    private void siftDown(int from, WaitingTask task) {
        int position = from;
        while (2 * position + 1 < size) {
            int child = 2 * position + 1;
            if (child + 1 < size && deadlines[child + 1] < deadlines[child]) {
                child++;
            }
            if (task.dueNanos <= deadlines[child]) {
                break;
            }
            move(child, position);
            position = child;
        }
        put(task, position);
    }

    private void move(int from, int to) {
        deadlines[to] = deadlines[from];
        tasks[to] = tasks[from];
    }

    private void put(WaitingTask task, int position) {
        deadlines[position] = task.dueNanos;
        tasks[position] = task;
    }
}
