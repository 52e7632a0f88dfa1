package sample;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/// Uses the language of Java 21, and describes the results. `BackportTest` compiles it.
public final class Sample implements Supplier<List<String>> {
    sealed interface Shape {
        default String describe() {
            Supplier<String> text = () -> switch (this) {
                case Box<?>(Empty empty) -> "box of " + empty;
                case Box<?>(String name) when name.isEmpty() -> "box without a name";
                case Box<?>(Object content) when content == null -> "box of null";
                case Box<?> box -> "box";
                case Empty empty -> "empty";
                case Numbers numbers -> "numbers";
            };
            return text.get();
        }
    }

    record Empty() implements Shape {
        private String name(long number) {
            return "empty " + number;
        }
    }

    record Box<T>(T content) implements Shape {}

    record Numbers(boolean z, byte b, char c, short s, int i, long j, float f, double d) implements Shape {
        private Numbers(double d) {
            this(true, (byte) -1, 'c', (short) 2, 3, Long.MIN_VALUE, (float) d, d);
        }
    }

    @Override
    public List<String> get() {
        List<String> lines = new ArrayList<>();
        Function<Shape, String> text = Shape::toString;
        for (Shape shape : shapes()) {
            Shape merged = lines.isEmpty() ? new Empty() : new Box<>(shape);
            lines.add(text.apply(merged) + shape.hashCode() + shape.describe() + shape.equals(null));
            lines.add(shape.getClass().getGenericSuperclass().getClass() + " " + shapes().indexOf(shape));
        }
        Function<Long, String> hidden = new Empty()::name;
        Supplier<String> inherited = new Empty()::describe;
        Function<Shape, String> unbound = Shape::describe;
        lines.add(hidden.apply(1L) + inherited.get() + unbound.apply(new Empty()));
        return lines;
    }

    private static List<Shape> shapes() {
        Function<Double, Shape> numbers = Numbers::new;
        return List.of(new Empty(), new Box<>(new Empty()), new Box<>(""), new Box<>("a"), new Box<>(null),
                numbers.apply(0.0), numbers.apply(-0.0), numbers.apply(Double.NaN));
    }
}
