/// The starter for Spring Boot: a coordinator from properties, leadership as events, and health.
@NullMarked
package io.quorate.spring;

import org.jspecify.annotations.NullMarked;
