package dev.praetor.server.auth.method;

/** Validates the names of service identities, node identities, roles and policies. Pure. */
final class BindName {

    private static final int MAX_LENGTH = 256;
    private static final int MAX_POLICY_LENGTH = 128;

    private BindName() {}

    /** Lowercase letters and digits, with {@code -} and {@code _} allowed between them. */
    static boolean isIdentity(String name) {
        return hasLength(name, MAX_LENGTH)
                && name.chars().allMatch(character -> isLowerAlphanumeric(character) || isSeparator(character))
                && !isSeparator(name.charAt(0))
                && !isSeparator(name.charAt(name.length() - 1));
    }

    static boolean isRole(String name) {
        return hasLength(name, MAX_LENGTH) && name.chars().allMatch(BindName::isNameCharacter);
    }

    /** Like a role name, but allows one slash after the first character. */
    static boolean isPolicy(String name) {
        int slash = name.indexOf('/');
        return hasLength(name, MAX_POLICY_LENGTH)
                && slash != 0
                && slash == name.lastIndexOf('/')
                && !name.startsWith("builtin/")
                && name.chars().allMatch(character -> character == '/' || isNameCharacter(character));
    }

    private static boolean hasLength(String name, int maxLength) {
        return !name.isEmpty() && name.length() <= maxLength;
    }

    private static boolean isNameCharacter(int character) {
        return isLowerAlphanumeric(character) || character >= 'A' && character <= 'Z' || isSeparator(character);
    }

    private static boolean isLowerAlphanumeric(int character) {
        return character >= 'a' && character <= 'z' || character >= '0' && character <= '9';
    }

    private static boolean isSeparator(int character) {
        return character == '-' || character == '_';
    }
}
