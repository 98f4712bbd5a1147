package dev.weft.lab;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a static field of type {@link Lab} or {@link Mesh} that {@link WithLab} sets before the first test. Each test
 * class declares its own fields, even if they duplicate another's, so that readers can see what it uses.
 */
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
@interface FromLab {}
