package io.entrain.cli.plot;

import io.entrain.engine.linalg.Vectors;
import io.entrain.result.Axis;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.result.Series.Kind;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Stroke;
import java.awt.geom.Ellipse2D;
import java.util.stream.IntStream;
import org.jfree.chart.axis.AxisSpace;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.SymbolAxis;
import org.jfree.chart.plot.DatasetRenderingOrder;
import org.jfree.chart.plot.IntervalMarker;
import org.jfree.chart.plot.ValueMarker;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.DeviationRenderer;
import org.jfree.chart.renderer.xy.XYItemRenderer;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.chart.ui.Layer;
import org.jfree.chart.ui.RectangleInsets;
import org.jfree.data.xy.DefaultIntervalXYDataset;
import org.jfree.data.xy.DefaultXYDataset;
import org.jfree.data.xy.XYDataset;

/** Turns a panel into a plot of JFreeChart, with thin axes on the left and at the bottom, and without a frame or a grid. */
final class Plots {

  private static final double POINT_PT = 2.2;
  private static final float TICK_PT = 2;
  private static final Stroke AXIS_LINE = new BasicStroke(0.5f, BasicStroke.CAP_SQUARE, BasicStroke.JOIN_MITER);
  private static final Stroke HALO = new BasicStroke(1.3f);
  private static final int MAX_Y_TICKS = 4;

  private Plots() {}

  /** The data of the plot fill the area that it is given; its axes are drawn outside. A heat map is not a part of it. */
  static XYPlot of(Panel panel, int maxXTicks) {
    XYPlot plot = new XYPlot(null, axis(panel.x(), maxXTicks), axis(panel.y(), MAX_Y_TICKS), new XYLineAndShapeRenderer());
    plot.getDomainAxis().setVerticalTickLabels(!panel.x().names().isEmpty());
    plot.getRangeAxis().setInverted(panel.y().inverted());
    plot.setDatasetRenderingOrder(DatasetRenderingOrder.FORWARD);
    plot.setOutlineVisible(false);
    plot.setBackgroundPaint(null);
    plot.setDomainGridlinesVisible(false);
    plot.setRangeGridlinesVisible(false);
    plot.setInsets(RectangleInsets.ZERO_INSETS);
    plot.setAxisOffset(RectangleInsets.ZERO_INSETS);
    plot.setFixedDomainAxisSpace(new AxisSpace());
    plot.setFixedRangeAxisSpace(new AxisSpace());
    panel.series().stream().filter(series -> series.lower().length > 0).forEach(series -> addBand(plot, series));
    boolean onColours = panel.series().stream().anyMatch(series -> series.kind() == Kind.HEAT_MAP);
    for (Series series : panel.series()) {
      switch (series.kind()) {
        case LINE, DASHED_LINE, LINE_WITH_POINTS, POINTS -> addCurve(plot, series);
        case MARKS -> addMarks(plot, series, onColours);
        case SPAN -> plot.addDomainMarker(new IntervalMarker(series.x()[0], series.x()[1], Theme.fill(series)), Layer.BACKGROUND);
        case BAND, HEAT_MAP, SIGNED_MAP -> {}
      }
    }
    return plot;
  }

  /** Points without both edges are left out. */
  private static void addBand(XYPlot plot, Series series) {
    int[] known = IntStream.range(0, series.x().length).filter(i -> Double.isFinite(series.lower()[i] + series.upper()[i])).toArray();
    double[] x = Vectors.select(series.x(), known);
    double[] lower = Vectors.select(series.lower(), known);
    DefaultIntervalXYDataset dataset = new DefaultIntervalXYDataset();
    dataset.addSeries(series.label(), new double[][] {x, x, x, lower, lower, Vectors.select(series.upper(), known)});
    DeviationRenderer renderer = new DeviationRenderer(false, false);
    renderer.setAlpha(1);
    renderer.setSeriesFillPaint(0, Theme.fill(series));
    add(plot, dataset, renderer);
  }

  private static void addCurve(XYPlot plot, Series series) {
    DefaultXYDataset dataset = new DefaultXYDataset();
    dataset.addSeries(series.label(), new double[][] {series.x(), series.y()});
    XYLineAndShapeRenderer renderer =
        new XYLineAndShapeRenderer(series.kind() != Kind.POINTS, series.kind() == Kind.POINTS || series.kind() == Kind.LINE_WITH_POINTS);
    renderer.setDrawSeriesLineAsPath(true);
    renderer.setSeriesPaint(0, Color.decode(series.colour()));
    renderer.setSeriesStroke(0, Theme.stroke(series));
    renderer.setSeriesShape(0, new Ellipse2D.Double(-POINT_PT / 2, -POINT_PT / 2, POINT_PT, POINT_PT));
    add(plot, dataset, renderer);
  }

  /** On a heat map, marks are black with pale edges, which are seen on dark colours. */
  private static void addMarks(XYPlot plot, Series series, boolean onColours) {
    for (double x : series.x()) {
      if (onColours) {
        plot.addDomainMarker(new ValueMarker(x, Color.WHITE, HALO), Layer.BACKGROUND);
      }
      plot.addDomainMarker(
          new ValueMarker(x, onColours ? Color.BLACK : Color.decode(series.colour()), Theme.stroke(series)), Layer.BACKGROUND);
    }
  }

  private static void add(XYPlot plot, XYDataset dataset, XYItemRenderer renderer) {
    int index = plot.getDatasetCount();
    plot.setDataset(index, dataset);
    plot.setRenderer(index, renderer);
  }

  private static NumberAxis axis(Axis data, int maxTicks) {
    NumberAxis axis;
    if (data.names().isEmpty()) {
      axis = new NumberAxis();
      axis.setTickUnit(RoundTicks.of(data, maxTicks));
    } else {
      SymbolAxis named = new SymbolAxis(null, data.names().toArray(String[]::new));
      named.setGridBandsVisible(false);
      named.setTickMarksVisible(false);
      axis = named;
    }
    axis.setRange(data.lower(), data.upper());
    axis.setTickLabelFont(Typeface.size(Theme.TICK_FONT));
    axis.setTickLabelPaint(Color.BLACK);
    axis.setTickLabelInsets(new RectangleInsets(1, 1.5, 1, 1.5));
    axis.setAxisLinePaint(Color.BLACK);
    axis.setAxisLineStroke(AXIS_LINE);
    axis.setTickMarkPaint(Color.BLACK);
    axis.setTickMarkStroke(AXIS_LINE);
    axis.setTickMarkOutsideLength(TICK_PT);
    return axis;
  }
}
