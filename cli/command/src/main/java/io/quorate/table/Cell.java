package io.quorate.table;

import io.quorate.command.PrintableText;
import java.util.Comparator;
import java.util.Locale;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/// A value in a table.
///
/// @param number to sort by; null for text
public record Cell(String text, @Nullable Double number, Tone tone) {
    public static final Cell UNKNOWN = new Cell("-", null, Tone.FAINT);

    /// Numbers by size, text by its letters.
    public static final Comparator<Cell> ORDER = Comparator.comparingDouble(
                    (Cell cell) -> cell.number == null ? 0 : cell.number)
            .thenComparing(Cell::text);

    public Cell {
        // Paths and addresses may contain anything.
        text = PrintableText.of(text);
    }

    public static Cell of(String text) {
        return new Cell(text, null, Tone.PLAIN);
    }

    public static Cell of(OptionalDouble number, String format) {
        return number.isPresent()
                ? new Cell(String.format(Locale.ROOT, format, number.getAsDouble()), number.getAsDouble(), Tone.PLAIN)
                : UNKNOWN;
    }

    public static Cell count(OptionalDouble number) {
        return of(number, "%,.0f");
    }

    public static Cell count(double number) {
        return count(OptionalDouble.of(number));
    }

    public Cell in(Tone other) {
        return new Cell(text, number, other);
    }

    public boolean isKnown() {
        // The first `equals` of a record takes a short command a tenth of its time.
        return !text.equals(UNKNOWN.text) || number != null || tone != UNKNOWN.tone;
    }
}
