package io.entrain.result;

import java.util.List;

/** The colours of figures, as in CSS. They are those of Okabe and Ito, which colour-blind readers can tell apart. */
public final class Colours {

  public static final String BLACK = "#000000";
  public static final String DARK_GREY = "#707070";
  public static final String PALE_GREY = "#d0d0d0";
  public static final String SHADE = "#eeeeee";
  public static final String BLUE = "#0072b2";
  public static final String PALE_BLUE = "#c2ddee";
  public static final String ORANGE = "#e69f00";

  /** Colours for groups, with further ones that differ from the others for all readers. Black is left for what belongs to all groups. */
  public static final List<String> GROUPS =
      List.of(BLUE, ORANGE, "#009e73", "#cc79a7", "#56b4e9", "#d55e00", "#882211", "#99dd88", "#4422bb", "#663355", "#7777ff", "#0000ff");

  private Colours() {}

  /** The colour of a group, counted from 0. The colours repeat after the last one. */
  public static String group(int index) {
    return GROUPS.get(index % GROUPS.size());
  }
}
