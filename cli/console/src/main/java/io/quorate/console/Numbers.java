package io.quorate.console;

/// Numbers in requests.
final class Numbers {
    private Numbers() {}

    static int parse(String name, String text) throws HttpErrorException {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException ignored) {
            throw new HttpErrorException(400, name + "=" + text + " is invalid; expected a number.");
        }
    }
}
