package io.entrain.plot;

import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.Stroke;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A legend: samples and labels, side by side in centred lines. */
record Legend(List<Entry> entries) {
  private static final double SAMPLE_GAP = 3;
  private static final double ENTRY_GAP = 11;
  private static final double LINE_HEIGHT = 10;
  private static final double BAND_HEIGHT = 5;

  Legend {
    entries = List.copyOf(entries);
  }

  double height(Graphics2D canvas, double width) {
    return LINE_HEIGHT * lines(canvas, width).size();
  }

  /** Draws the legend at the top of the area. */
  void draw(Graphics2D canvas, Rectangle2D area) {
    double middle = area.getY() + LINE_HEIGHT / 2;
    for (List<Entry> line : lines(canvas, area.getWidth())) {
      double x = area.getCenterX() - Math.min(width(canvas, line), area.getWidth()) / 2;
      for (Entry entry : line) {
        drawEntry(canvas, entry, x, middle, area.getMaxX());
        x += width(canvas, entry) + ENTRY_GAP;
      }
      middle += LINE_HEIGHT;
    }
  }

  private static void drawEntry(Graphics2D canvas, Entry entry, double x, double middle, double right) {
    double width = entry.sampleWidth() / Math.max(1, entry.fill().size());
    for (int i = 0; i < entry.fill().size(); i++) {
      canvas.setPaint(entry.fill().get(i));
      canvas.fill(new Rectangle2D.Double(x + i * width, middle - BAND_HEIGHT / 2, entry.sampleWidth() - i * width, BAND_HEIGHT));
    }
    if (entry.line() != null) {
      canvas.setPaint(entry.colour());
      canvas.setStroke(entry.line());
      canvas.draw(new Line2D.Double(x, middle, x + entry.sampleWidth(), middle));
    }
    double left = x + entry.labelStart();
    new Label(entry.label(), font()).within(right - left, canvas).drawFrom(canvas, left, middle);
  }

  private List<List<Entry>> lines(Graphics2D canvas, double width) {
    List<List<Entry>> lines = new ArrayList<>();
    List<Entry> line = new ArrayList<>();
    for (Entry entry : entries) {
      List<Entry> longer = new ArrayList<>(line);
      longer.add(entry);
      if (!line.isEmpty() && width(canvas, longer) > width) {
        lines.add(line);
        longer = new ArrayList<>(List.of(entry));
      }
      line = longer;
    }
    if (!line.isEmpty()) {
      lines.add(line);
    }
    return lines;
  }

  private static double width(Graphics2D canvas, List<Entry> line) {
    return line.stream().mapToDouble(entry -> width(canvas, entry)).sum() + ENTRY_GAP * (line.size() - 1);
  }

  private static double width(Graphics2D canvas, Entry entry) {
    return entry.labelStart() + new Label(entry.label(), font()).width(canvas);
  }

  private static Font font() {
    return Typeface.size(Theme.LABEL_FONT);
  }

  /**
   * One entry of a legend.
   *
   * @param line stroke of the line; null: no line
   * @param fill colours of the band around the line, from left to right; empty: no band
   * @param sampleWidth width of line and band; 0 for a text alone
   */
  record Entry(String label, @Nullable Stroke line, Color colour, List<Color> fill, double sampleWidth) {
    private static final double SAMPLE_WIDTH = 14;
    /** With round ends, so short a line is a dot. */
    private static final double DOT_WIDTH = 0.1;
    private static final double LEAST_WIDTH = 1.5;
    private static final int COLOURS = 40;

    static Entry line(String label, Stroke line, Color colour) {
      return new Entry(label, line, colour, List.of(), SAMPLE_WIDTH);
    }

    static Entry dots(String label, Color colour) {
      return new Entry(label, Theme.DOT, colour, List.of(), DOT_WIDTH);
    }

    static Entry band(String label, Color band) {
      return new Entry(label, null, band, List.of(band), SAMPLE_WIDTH);
    }

    static Entry lineInBand(String label, Stroke line, Color colour, Color band) {
      return new Entry(label, line, colour, List.of(band), SAMPLE_WIDTH);
    }

    /** The colours of heat maps, from 0 to 1. */
    static Entry scale(String label) {
      List<Color> colours = IntStream.range(0, COLOURS).mapToObj(i -> HeatMap.colour(i / (COLOURS - 1.0))).toList();
      return new Entry(label, null, Theme.BLACK, colours, 2 * SAMPLE_WIDTH);
    }

    /** A text without sample, such as the condition that the figure shows. */
    static Entry text(String label) {
      return new Entry(label, null, Theme.BLACK, List.of(), 0);
    }

    double labelStart() {
      return sampleWidth == 0 ? 0 : Math.max(LEAST_WIDTH, sampleWidth) + SAMPLE_GAP;
    }
  }
}
