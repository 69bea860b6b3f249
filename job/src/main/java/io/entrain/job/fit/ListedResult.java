package io.entrain.job.fit;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.result.provenance.StoredResult;
import org.jspecify.annotations.Nullable;

/**
 * A result in the list of a data directory.
 *
 * @param upgraded the content of the JSON file that belongs to the result, in today's form; null if the stored file has that form
 */
public record ListedResult(@JsonUnwrapped StoredResult result, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable JsonNode upgraded) {}
