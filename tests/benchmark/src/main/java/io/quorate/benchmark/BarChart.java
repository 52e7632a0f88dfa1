package io.quorate.benchmark;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import java.util.List;
import java.util.Locale;

/// Draws operations per second as a bar chart, with one bar per server and workload.
final class BarChart {
    private static final List<String> COLORS = List.of("#1f5fa8", "#d97b29", "#2f855a", "#6b46c1");
    private static final int BAR = 16;
    private static final int GAP = 12;
    private static final int LABEL_WIDTH = 190;
    private static final int BARS_WIDTH = 480;
    private static final int NUMBER_WIDTH = 90;
    private static final int HEAD = 48;
    private static final int FONT = 13;

    private final List<String> candidates;
    private final StringBuilder svg = new StringBuilder();

    private BarChart(List<String> candidates) {
        this.candidates = candidates;
    }

    private record Bars(String text, Summary.Row row) {}

    /// @return an empty string if none of its workloads was measured
    static String svg(Summary summary) {
        List<Bars> bars = Overview.PIPELINED.stream()
                .map(line -> new Bars(line.text(), summary.row(line.workload(), line.quantity())))
                .filter(one -> !one.row().isEmpty())
                .toList();
        List<String> candidates = summary.candidates().stream()
                .filter(name -> !name.equals(ServerUnderTest.Floor.NAME))
                .toList();
        return bars.isEmpty() ? "" : new BarChart(candidates).draw(bars);
    }

    private String draw(List<Bars> bars) {
        double max = bars.stream()
                .flatMap(one -> candidates.stream().map(one.row()::value))
                .mapToDouble(Spread::median)
                .filter(Double::isFinite)
                .max()
                .orElse(1);
        int rowHeight = candidates.size() * BAR + GAP;
        int width = LABEL_WIDTH + BARS_WIDTH + NUMBER_WIDTH;
        int height = HEAD + bars.size() * rowHeight;
        svg.append(String.format(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" width=\"%d\" height=\"%d\""
                        + " font-family=\"sans-serif\" font-size=\"%d\">%n"
                        + "<rect width=\"100%%\" height=\"100%%\" fill=\"white\"/>%n",
                width, height, width, height, FONT));
        legend();
        int top = HEAD;
        for (Bars one : bars) {
            text(LABEL_WIDTH - 10, top + (candidates.size() * BAR + FONT) / 2 - 2, "end", one.text());
            for (int i = 0; i < candidates.size(); i++) {
                double value = one.row().value(candidates.get(i)).median();
                if (Double.isFinite(value)) {
                    double length = BARS_WIDTH * value / max;
                    bar(LABEL_WIDTH, top + i * BAR, length, i);
                    text(LABEL_WIDTH + (int) length + 6, top + (i + 1) * BAR - 4, "start", Summary.number(value));
                }
            }
            top += rowHeight;
        }
        return svg.append("</svg>\n").toString();
    }

    private void legend() {
        text(LABEL_WIDTH - 10, 26, "end", "Operations per second");
        int left = LABEL_WIDTH;
        for (int i = 0; i < candidates.size(); i++) {
            bar(left, 14, BAR, i);
            String name = Summary.displayName(candidates.get(i));
            text(left + BAR + 6, 26, "start", name);
            left += 8 * name.length() + 50;
        }
    }

    private void bar(int x, int y, double length, int candidate) {
        svg.append(String.format(
                Locale.ROOT,
                "<rect x=\"%d\" y=\"%d\" width=\"%.1f\" height=\"%d\" fill=\"%s\"/>%n",
                x,
                y,
                length,
                BAR - 1,
                COLORS.get(candidate % COLORS.size())));
    }

    private void text(int x, int y, String anchor, String text) {
        svg.append(String.format(
                "<text x=\"%d\" y=\"%d\" text-anchor=\"%s\">%s</text>%n",
                x, y, anchor, text.replace("&", "&amp;").replace("<", "&lt;")));
    }
}
