package com.alipay.sofa.jraft.core;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.Task;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;

/**
 * Appends tasks to the leader's log as one batch, on the calling thread. JRaft's public API takes one task at a time
 * and passes it to a thread that chooses its own batches. This class calls the private method that the thread calls.
 */
public final class BatchAppender {

    private static final MethodHandle NEW_EVENT;
    private static final VarHandle ENTRY;
    private static final VarHandle DONE;
    private static final VarHandle EXPECTED_TERM;
    private static final MethodHandle EXECUTE;

    static {
        try {
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(NodeImpl.class, MethodHandles.lookup());
            Class<?> event = lookup.findClass(NodeImpl.class.getName() + "$LogEntryAndClosure");
            NEW_EVENT = MethodHandles.privateLookupIn(event, lookup)
                    .findConstructor(event, MethodType.methodType(void.class))
                    .asType(MethodType.methodType(Object.class));
            ENTRY = lookup.findVarHandle(event, "entry", LogEntry.class);
            DONE = lookup.findVarHandle(event, "done", Closure.class);
            EXPECTED_TERM = lookup.findVarHandle(event, "expectedTerm", long.class);
            EXECUTE = lookup.findVirtual(
                    NodeImpl.class, "executeApplyingTasks", MethodType.methodType(void.class, List.class));
        } catch (ReflectiveOperationException cause) {
            throw new LinkageError("unsupported JRaft version", cause);
        }
    }

    private final NodeImpl node;

    public BatchAppender(NodeImpl node) {
        this.node = node;
    }

    /** Appends the tasks in order without waiting for the disk. A rejected task's closure gets the reason. */
    public void append(List<Task> tasks) {
        try {
            List<Object> events = new ArrayList<>(tasks.size());
            for (Task task : tasks) {
                LogEntry entry = new LogEntry();
                entry.setData(task.getData());
                Object event = (Object) NEW_EVENT.invokeExact();
                ENTRY.set(event, entry);
                DONE.set(event, task.getDone());
                EXPECTED_TERM.set(event, task.getExpectedTerm());
                events.add(event);
            }
            EXECUTE.invokeExact(node, events);
        } catch (RuntimeException | Error failure) {
            throw failure;
        } catch (Throwable impossible) {
            throw new AssertionError("the method declares no checked exception", impossible);
        }
    }
}
