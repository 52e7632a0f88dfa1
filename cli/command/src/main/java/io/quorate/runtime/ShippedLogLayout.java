package io.quorate.runtime;

import ch.qos.logback.classic.pattern.Abbreviator;
import ch.qos.logback.classic.pattern.TargetLengthBasedClassNameAbbreviator;
import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.LayoutBase;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.concurrent.TimeUnit;

/// Formats a line like the pattern of the shipped `logback.xml`. Logback's `PatternLayout` would load all of its
/// converters, and the JDK's locale data.
final class ShippedLogLayout extends LayoutBase<ILoggingEvent> {
    private static final String SERVER_ID = "myid";
    private static final int LEVEL_WIDTH = 5;

    private final ZoneId zone = ZoneId.systemDefault();
    private final Abbreviator loggerNames = new TargetLengthBasedClassNameAbbreviator(1);

    @Override
    public String doLayout(ILoggingEvent event) {
        var line = new StringBuilder(256);
        appendTime(line, LocalDateTime.ofInstant(event.getInstant(), zone));
        String id = event.getLoggerContextVO().getPropertyMap().get(SERVER_ID);
        String level = event.getLevel().toString();
        line.append(" [myid:")
                .append(id == null ? System.getProperty(SERVER_ID) : id)
                .append("] - ")
                .append(level)
                .repeat(' ', LEVEL_WIDTH - level.length())
                .append(" [")
                .append(event.getThreadName())
                .append(':')
                .append(loggerNames.abbreviate(event.getLoggerName()))
                .append("] - ")
                .append(event.getFormattedMessage())
                .append(System.lineSeparator());
        if (event.getThrowableProxy() != null) {
            var stackTrace = new ThrowableProxyConverter();
            stackTrace.start();
            line.append(stackTrace.convert(event));
        }
        return line.toString();
    }

    private static void appendTime(StringBuilder line, LocalDateTime time) {
        line.append(time.getYear());
        appendField(line, '-', time.getMonthValue(), 2);
        appendField(line, '-', time.getDayOfMonth(), 2);
        appendField(line, ' ', time.getHour(), 2);
        appendField(line, ':', time.getMinute(), 2);
        appendField(line, ':', time.getSecond(), 2);
        appendField(line, ',', TimeUnit.NANOSECONDS.toMillis(time.getNano()), 3);
    }

    private static void appendField(StringBuilder line, char separator, long value, int width) {
        String digits = Long.toString(value);
        line.append(separator).repeat('0', width - digits.length()).append(digits);
    }
}
