package io.entrain.request;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The heading under which the help lists this option and the following ones of its class. Those before the first are "Other options". */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface Section {
  /** The section that comes first. */
  String MAIN = "Main options";

  /** The heading. */
  String value();
}
