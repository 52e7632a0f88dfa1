package io.quorate.top;

import io.quorate.command.PrintableText;
import java.util.Comparator;
import java.util.Locale;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/// A value in a table.
///
/// @param number to sort by; null for text
record Cell(String text, @Nullable Double number, Tone tone) {
    static final Cell UNKNOWN = new Cell("-", null, Tone.FAINT);

    /// Numbers by size, text by its letters.
    static final Comparator<Cell> ORDER = Comparator.comparingDouble(
                    (Cell cell) -> cell.number == null ? 0 : cell.number)
            .thenComparing(Cell::text);

    Cell {
        // Paths and addresses may contain anything.
        text = PrintableText.of(text);
    }

    static Cell of(String text) {
        return new Cell(text, null, Tone.PLAIN);
    }

    static Cell of(OptionalDouble number, String format) {
        return number.isPresent()
                ? new Cell(String.format(Locale.ROOT, format, number.getAsDouble()), number.getAsDouble(), Tone.PLAIN)
                : UNKNOWN;
    }

    static Cell count(OptionalDouble number) {
        return of(number, "%,.0f");
    }

    static Cell count(double number) {
        return count(OptionalDouble.of(number));
    }

    Cell in(Tone other) {
        return new Cell(text, number, other);
    }

    boolean isKnown() {
        return !equals(UNKNOWN);
    }
}
