/// Kafka, HBase, Solr and others, unmodified. Their drivers are in `tests/systems`.
@NullMarked
package io.quorate.acceptance.systems;

import org.jspecify.annotations.NullMarked;
