package io.quorate.subtree;

import io.quorate.subtree.Token.Kind;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.StreamEndEvent;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;

/// The tokens of a file in YAML. Jackson's parser is not used: it drops the anchors of scalars, and
/// does not show whether `<<` is quoted.
final class YamlTokens implements Token.Source {
    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

    private final FileText text;
    private final Parser parser;

    YamlTokens(FileText text) {
        this.text = text;
        LoaderOptions options = new LoaderOptions();
        // Exported files exceed the library's limit.
        options.setCodePointLimit(Integer.MAX_VALUE);
        parser = new ParserImpl(new StreamReader(text), options);
    }

    @Override
    public Token next() throws IOException {
        try {
            Token token;
            do {
                token = tokenOf(parser.getEvent());
            } while (token == null);
            return token;
        } catch (MarkedYAMLException e) {
            throw located(e);
        } catch (ReaderException e) {
            throw new InvalidFileException(
                    text.line(), "YAML does not allow the character U+%04X; use base64".formatted(e.getCodePoint()));
        } catch (YAMLException e) {
            throw e.getCause() instanceof IOException cause
                    ? cause
                    : new InvalidFileException(text.line(), "invalid YAML: " + e.getMessage());
        }
    }

    private InvalidFileException located(MarkedYAMLException e) {
        int line = e.getProblemMark() == null ? text.line() : lineOf(e.getProblemMark());
        String context = e.getContext() == null || e.getContextMark() == null || lineOf(e.getContextMark()) == line
                ? ""
                : ", " + e.getContext() + " that begins on line " + lineOf(e.getContextMark());
        return new InvalidFileException(line, "invalid YAML: " + e.getProblem() + context);
    }

    private static int lineOf(Mark mark) {
        return mark.getLine() + 1;
    }

    /// Null for the beginning of the file, and for the beginning and end of a document.
    private static @Nullable Token tokenOf(Event event) throws InvalidFileException {
        int line = lineOf(event.getStartMark());
        return switch (event) {
            case ScalarEvent scalar -> new Token(kindOf(scalar, line), line, scalar.getValue(), scalar.getAnchor());
            case AliasEvent alias -> new Token(Kind.ALIAS, line, alias.getAnchor(), null);
            case CollectionStartEvent start -> new Token(kindOf(start, line), line, "", start.getAnchor());
            case CollectionEndEvent ignored -> new Token(Kind.END, line, "", null);
            case StreamEndEvent ignored -> new Token(Kind.END_OF_FILE, line, "", null);
            default -> null;
        };
    }

    private static Kind kindOf(ScalarEvent scalar, int line) throws InvalidFileException {
        String tag = shortTag(scalar.getTag());
        if (tag.isEmpty() && scalar.isPlain()) {
            String value = scalar.getValue();
            return NULLS.contains(value) ? Kind.NULL : value.equals("<<") ? Kind.MERGE : Kind.TEXT;
        }
        return switch (tag) {
            case "", "!", "!!str", "!!int", "!!float", "!!bool", "!!timestamp" -> Kind.TEXT;
            case "!!binary" -> Kind.BINARY;
            case "!!null" -> Kind.NULL;
            case "!!merge" -> Kind.MERGE;
            default -> throw unknownTag(tag, line);
        };
    }

    private static Kind kindOf(CollectionStartEvent start, int line) throws InvalidFileException {
        String tag = shortTag(start.getTag());
        boolean isObject = start instanceof MappingStartEvent;
        if (!tag.isEmpty() && !tag.equals("!") && !tag.equals(isObject ? "!!map" : "!!seq")) {
            throw unknownTag(tag, line);
        }
        return isObject ? Kind.OBJECT : Kind.LIST;
    }

    private static String shortTag(@Nullable String tag) {
        return tag == null ? "" : tag.replace(Tag.PREFIX, "!!");
    }

    private static InvalidFileException unknownTag(String tag, int line) {
        return new InvalidFileException(line, "the tag " + tag + " is not supported; quote text that begins with !");
    }
}
