package dev.praetor.model.error;

/** An exception that has an {@link ErrorCode}. */
public interface CodedError {

    ErrorCode code();
}
