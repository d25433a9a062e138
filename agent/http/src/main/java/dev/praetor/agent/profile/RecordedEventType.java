package dev.praetor.agent.profile;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordedStackTrace;

/**
 * A flight recorder event type and its mapping to profile values.
 *
 * @param kind the kind of the resulting profile
 * @param event the event name
 * @param period the sampling period; zero for non-periodic events
 * @param weight computes an event's second value; the first is the count
 */
record RecordedEventType(ProfileKind kind, String event, Duration period, ToLongFunction<RecordedEvent> weight) {

    /** Samples of running threads. */
    static final RecordedEventType CPU = new RecordedEventType(
            ProfileKind.CPU,
            "jdk.ExecutionSample",
            Duration.ofNanos(ProfileKind.CPU.period()),
            each -> ProfileKind.CPU.period());

    /** Allocation samples, weighted in bytes. */
    static final RecordedEventType ALLOCATIONS = new RecordedEventType(
            ProfileKind.ALLOCATIONS, "jdk.ObjectAllocationSample", Duration.ZERO, each -> each.getLong("weight"));

    /** Contended monitor waits. */
    static final RecordedEventType CONTENTION = new RecordedEventType(
            ProfileKind.CONTENTION,
            "jdk.JavaMonitorEnter",
            Duration.ZERO,
            each -> each.getDuration().toNanos());

    FlightRecording start() {
        return FlightRecording.start(Map.of(event, period));
    }

    /** Stops a recording and aggregates its events by stack. */
    Profile profile(FlightRecording recording) throws IOException {
        Profile profile = new Profile(kind);
        recording.finish(each -> profile.add(stack(each), values(weight.applyAsLong(each))));
        return profile;
    }

    /** Returns the values of one event. Values that are not recorded are 0. */
    private long[] values(long eventWeight) {
        long[] values = new long[kind.types().size()];
        values[0] = 1;
        values[1] = eventWeight;
        return values;
    }

    private static List<Frame> stack(RecordedEvent event) {
        RecordedStackTrace trace = event.getStackTrace();
        List<Frame> stack = new ArrayList<>();
        if (trace != null) {
            for (RecordedFrame frame : trace.getFrames()) {
                String type = frame.getMethod().getType().getName();
                stack.add(new Frame(
                        type + "." + frame.getMethod().getName(), file(type), Math.max(0, frame.getLineNumber())));
            }
        }
        return stack;
    }

    /** The flight recorder has no file names, so derive one from the outermost class. */
    private static String file(String type) {
        int nested = type.indexOf('$');
        return (nested < 0 ? type : type.substring(0, nested)).replace('.', '/') + ".java";
    }
}
