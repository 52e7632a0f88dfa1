package io.quorate.subtree;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import io.quorate.subtree.Token.Kind;
import java.io.IOException;

/// The tokens of a file in JSON.
final class JsonTokens implements Token.Source {
    private final FileText text;
    private final JsonParser parser;

    JsonTokens(FileText text) throws IOException {
        this.text = text;
        this.parser = ExportFormat.JSON.factory().createParser(text);
    }

    @Override
    public Token next() throws IOException {
        try {
            JsonToken token = parser.nextToken();
            if (token == null) {
                return new Token(Kind.END_OF_FILE, text.line(), "", null);
            }
            Kind kind = switch (token) {
                case START_OBJECT -> Kind.OBJECT;
                case START_ARRAY -> Kind.LIST;
                case END_OBJECT, END_ARRAY -> Kind.END;
                case VALUE_NULL -> Kind.NULL;
                default -> Kind.TEXT;
            };
            return new Token(kind, parser.currentTokenLocation().getLineNr(), parser.getText(), null);
        } catch (JsonProcessingException e) {
            throw new InvalidFileException(text.line(), problem(e));
        }
    }

    private static String problem(JsonProcessingException e) {
        String message = String.valueOf(e.getOriginalMessage());
        if (e instanceof JsonEOFException || message.contains("end-of-input")) {
            return "the file ends too early; it may have been cut short";
        }
        // The rest names settings of the library.
        return "invalid JSON: "
                + message.replaceFirst("(?s)( \\(for \\w+ starting at| \\(not recognized|: enable `).*", "");
    }
}
