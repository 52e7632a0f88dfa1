package io.quorate.recipe;

import org.jspecify.annotations.Nullable;

/// Why a recipe has given up.
public final class RecipeFailure extends RuntimeException {
    /// The code if the recipes were closed.
    public static final int CLOSED = 1;

    /// The code of a guarded request whose lease has ended.
    public static final int LEASE_ENDED = 2;

    private final int code;
    private final String path;

    RecipeFailure(int code, String path, @Nullable String detail) {
        super(detail, null, false, false);
        this.code = code;
        this.path = path;
    }

    /// One of the constants, or the code of a {@link Reply}.
    public int code() {
        return code;
    }

    public String path() {
        return path;
    }
}
