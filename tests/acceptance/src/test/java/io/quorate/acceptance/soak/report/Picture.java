package io.quorate.acceptance.soak.report;

import io.quorate.acceptance.soak.report.Trend.Point;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// Draws one line chart for each quantity, in two columns. All values are measured from zero.
final class Picture {
    private static final int WIDTH = 440;
    private static final int HEIGHT = 140;
    private static final int LEFT = 56;
    private static final int TOP = 28;
    private static final int PLOT_WIDTH = 364;
    private static final int PLOT_HEIGHT = 84;
    private static final int MAX_TICKS = 6;

    private final StringBuilder svg = new StringBuilder();
    private final double seconds;

    record Panel(String title, String verdict, List<Point> points, Optional<Trend> trend) {}

    private Picture(Duration span) {
        seconds = Math.max(span.toSeconds() + 1, 60);
    }

    /// Fills the left column first.
    static String svg(List<Panel> panels, Duration span) {
        var picture = new Picture(span);
        int rows = Math.ceilDiv(panels.size(), 2);
        picture.add(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %1$d %2$d\" width=\"%1$d\" height=\"%2$d\""
                        + " font-family=\"sans-serif\" font-size=\"12\">",
                2 * WIDTH, rows * HEIGHT);
        picture.add("<rect width=\"100%%\" height=\"100%%\" fill=\"white\"/>");
        for (int i = 0; i < panels.size(); i++) {
            picture.add("<g transform=\"translate(%d %d)\">", i / rows * WIDTH + LEFT, i % rows * HEIGHT + TOP);
            picture.draw(panels.get(i));
            picture.add("</g>");
        }
        return picture.svg + "</svg>\n";
    }

    private void draw(Panel panel) {
        double top =
                roundUp(panel.points().stream().mapToDouble(Point::value).max().orElse(1));
        text(0, -10, "start", panel.title());
        text(PLOT_WIDTH, -10, "end", panel.verdict());
        for (int half = 0; half <= 2; half++) {
            int y = PLOT_HEIGHT - half * PLOT_HEIGHT / 2;
            add("<path d=\"M0 %d h%d\" stroke=\"#ddd\"/>", y, PLOT_WIDTH);
            text(-6, y + 4, "end", Report.number(top * half / 2));
        }
        int tickMinutes = (int) Math.ceil(roundUp(seconds / 60 / MAX_TICKS));
        for (int minute = 0; minute * 60.0 <= seconds; minute += tickMinutes) {
            text((int) x(minute * 60.0), PLOT_HEIGHT + 15, "middle", minute == 0 ? "0 min" : Integer.toString(minute));
        }
        line(panel.points(), top, "stroke=\"#1f5fa8\"");
        panel.trend()
                .ifPresent(
                        trend -> line(List.of(trend.from(), trend.to()), top, "stroke=\"#d97b29\" stroke-width=\"2\""));
    }

    /// The next round number, such as 20, 30 or 500.
    private static double roundUp(double value) {
        double unit = Math.pow(10, Math.floor(Math.log10(Math.max(value, 0.1))));
        return Math.max(1, Math.ceil(value / unit)) * unit;
    }

    private double x(double at) {
        return PLOT_WIDTH * at / seconds;
    }

    private void line(List<Point> points, double top, String style) {
        String coordinates = points.stream()
                .map(point -> String.format(
                        Locale.ROOT, "%.1f,%.1f", x(point.seconds()), PLOT_HEIGHT * (1 - point.value() / top)))
                .collect(Collectors.joining(" "));
        add("<polyline points=\"%s\" fill=\"none\" %s/>", coordinates, style);
    }

    private void text(int x, int y, String anchor, String text) {
        add("<text x=\"%d\" y=\"%d\" text-anchor=\"%s\">%s</text>", x, y, anchor, text);
    }

    private void add(String format, Object... arguments) {
        svg.append(String.format(Locale.ROOT, format, arguments)).append('\n');
    }
}
