package io.quorate.runtime.configuration;

import java.io.File;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The properties syntax drops the backslashes of `D:\zookeeper\data`.
final class WindowsPaths {
    static final boolean IS_WINDOWS = File.separatorChar == '\\';

    /// A value that begins with a drive or a dot, and then a single backslash.
    private static final Pattern LINE =
            Pattern.compile("(?m)^[^#=\\r\\n]+=[ \\t]*\"?([A-Za-z]:|\\.\\.?)\\\\(?!\\\\)[^\\r\\n]*");

    private WindowsPaths() {}

    /// Doubles the backslashes of such values.
    static String escape(String text) {
        return LINE.matcher(text)
                .replaceAll(line -> Matcher.quoteReplacement(line.group().replace("\\", "\\\\")));
    }
}
