package io.entrain.cli.plot;

import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.result.Series.Kind;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A legend: samples and labels, side by side in centred lines. */
final class Legend {

  private static final double SAMPLE_WIDTH = 14;
  private static final double POINT_WIDTH = 2.8;
  private static final double SAMPLE_GAP = 3;
  private static final double ENTRY_GAP = 11;
  private static final double LINE_HEIGHT = 10;
  private static final double BAND_HEIGHT = 5;

  private final Graphics2D canvas;
  private final double width;
  private final List<List<Entry>> lines = new ArrayList<>();

  /** {@code sample}: null for a remark. */
  private record Entry(Label label, @Nullable Series sample) {

    double sampleWidth() {
      return sample == null ? 0 : sample.kind() == Kind.POINTS ? POINT_WIDTH : (sample.cells().length > 0 ? 2 : 1) * SAMPLE_WIDTH;
    }

    double labelStart() {
      return sample == null ? 0 : sampleWidth() + SAMPLE_GAP;
    }
  }

  /** The remarks, and each label of a series in these panels once. */
  Legend(List<String> remarks, List<Panel> panels, Graphics2D canvas, double width) {
    this.canvas = canvas;
    this.width = width;
    Map<String, Series> samples = new LinkedHashMap<>();
    panels.forEach(panel -> panel.series().forEach(series -> samples.putIfAbsent(series.label(), series)));
    samples.remove("");
    remarks.forEach(remark -> add(remark, null));
    samples.forEach(this::add);
  }

  private void add(String label, @Nullable Series sample) {
    Entry entry = new Entry(new Label(label, Typeface.size(Theme.LABEL_FONT)), sample);
    if (lines.isEmpty() || width(lines.getLast()) + ENTRY_GAP + width(entry) > width) {
      lines.add(new ArrayList<>());
    }
    lines.getLast().add(entry);
  }

  double height() {
    return LINE_HEIGHT * lines.size();
  }

  void draw(double left, double top) {
    double middle = top + LINE_HEIGHT / 2;
    for (List<Entry> line : lines) {
      double x = left + Math.max(0, width - width(line)) / 2;
      for (Entry entry : line) {
        if (entry.sample != null) {
          drawSample(entry.sample, new Rectangle2D.Double(x, middle - BAND_HEIGHT / 2, entry.sampleWidth(), BAND_HEIGHT));
        }
        double start = x + entry.labelStart();
        entry.label.within(left + width - start, canvas).drawFrom(canvas, start, middle);
        x += width(entry) + ENTRY_GAP;
      }
      middle += LINE_HEIGHT;
    }
  }

  private void drawSample(Series series, Rectangle2D area) {
    if (series.lower().length > 0 || series.kind() == Kind.SPAN) {
      canvas.setPaint(Theme.fill(series));
      canvas.fill(area);
    }
    canvas.setPaint(Color.decode(series.colour()));
    canvas.setStroke(Theme.stroke(series));
    switch (series.kind()) {
      case LINE, DASHED_LINE, LINE_WITH_POINTS, MARKS ->
          canvas.draw(new Line2D.Double(area.getX(), area.getCenterY(), area.getMaxX(), area.getCenterY()));
      case POINTS -> canvas.fill(new Ellipse2D.Double(area.getX(), area.getCenterY() - POINT_WIDTH / 2, POINT_WIDTH, POINT_WIDTH));
      case HEAT_MAP, SIGNED_MAP -> HeatMap.drawScale(series.kind(), canvas, area);
      case BAND, SPAN -> {}
    }
  }

  private double width(List<Entry> line) {
    return line.stream().mapToDouble(this::width).sum() + ENTRY_GAP * (line.size() - 1);
  }

  private double width(Entry entry) {
    return entry.labelStart() + entry.label.width(canvas);
  }
}
