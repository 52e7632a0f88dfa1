package io.quorate.subtree;

import io.quorate.client.ZnodePath;
import io.quorate.model.Acl;
import io.quorate.protocol.txn.Txn;
import io.quorate.subtree.FileValue.Field;
import io.quorate.subtree.Token.Kind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The meaning of the fields of a znode in a file.
final class ZnodeFields {
    static final Set<String> NAMES =
            Set.of("path", "data", "base64", "nullData", "acl", "counter", "container", "ttl", "ifMissing");

    private static final Pattern BLANKS = Pattern.compile("\\s+");

    /// Some programs write every number with a fraction.
    private static final Pattern ZERO_FRACTION = Pattern.compile("\\.0+$");

    private ZnodeFields() {}

    static ExportedZnode read(FileValue znode) throws InvalidFileException {
        for (Map.Entry<String, Field> field : znode.fields().entrySet()) {
            if (!NAMES.contains(field.getKey())) {
                throw new InvalidFileException(
                        field.getValue().line(),
                        "expected path, data, base64, nullData, acl, counter, container, ttl or ifMissing, not "
                                + field.getKey());
            }
        }
        FileValue path = given(znode, "path");
        if (path == null) {
            throw new InvalidFileException(znode.line(), "expected a znode with a path");
        }
        FileValue acl = given(znode, "acl");
        FileValue counter = given(znode, "counter");
        return new ExportedZnode(
                path(path),
                data(znode),
                acl == null ? List.of() : acl(acl),
                counter == null ? -1 : (int) number(counter, Integer.MAX_VALUE),
                type(znode),
                flag(znode, "ifMissing"));
    }

    private static ZnodeType type(FileValue znode) throws InvalidFileException {
        boolean isContainer = flag(znode, "container");
        FileValue ttl = given(znode, "ttl");
        if (ttl == null) {
            return ZnodeType.of(isContainer, 0);
        }
        ttl.expect(!isContainer, "container or ttl, not both");
        long millis = number(ttl, Txn.MAX_TTL_MILLIS);
        ttl.expect(millis > 0, "a TTL of at least 1 millisecond");
        return ZnodeType.of(false, millis);
    }

    private static boolean flag(FileValue znode, String name) throws InvalidFileException {
        FileValue value = given(znode, name);
        if (value == null) {
            return false;
        }
        boolean isSet = value.text().equalsIgnoreCase("true");
        value.expect(isSet || value.text().equalsIgnoreCase("false"), "true or false");
        return isSet;
    }

    /// Programs write `null` for an absent field. A name without any value is returned, and is an
    /// error except for data: `acl:` at the end of a truncated file must not make a znode open.
    private static @Nullable FileValue given(FileValue znode, String name) {
        Field field = znode.fields().get(name);
        if (field == null) {
            return null;
        }
        FileValue value = field.value();
        return value.kind() == Kind.NULL && (!value.text().isEmpty() || name.equals("data")) ? null : value;
    }

    static String path(FileValue value) throws InvalidFileException {
        String path = text(value, "the path of a znode");
        try {
            ZnodePath.check(path);
        } catch (IllegalArgumentException e) {
            value.expect(false, "the path of a znode: " + e.getMessage());
        }
        return path;
    }

    private static byte @Nullable [] data(FileValue znode) throws InvalidFileException {
        FileValue data = given(znode, "data");
        FileValue base64 = given(znode, "base64");
        if (flag(znode, "nullData")) {
            znode.expect(data == null && base64 == null, "data or nullData, not both");
            return null;
        }
        if (base64 != null) {
            base64.expect(data == null, "data or base64, not both");
            return decoded(base64);
        }
        if (data == null) {
            return new byte[0];
        }
        return data.kind() == Kind.BINARY
                ? decoded(data)
                : text(data, "text; to store an object or a list, write it as a string")
                        .getBytes(StandardCharsets.UTF_8);
    }

    private static String text(FileValue value, String what) throws InvalidFileException {
        value.expect(value.kind() == Kind.TEXT || value.kind() == Kind.MERGE, what);
        String text = value.text();
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            // An escape can produce it. UTF-8 cannot encode it, and Java would store a question mark.
            boolean isHalf = Character.isSurrogate(text.charAt(i)) && Character.isBmpCodePoint(text.codePointAt(i));
            value.expect(!isHalf, "whole characters, not half of a surrogate pair");
        }
        return text;
    }

    private static byte[] decoded(FileValue value) throws InvalidFileException {
        String form = "Base64: the characters A-Z, a-z, 0-9, + and /, padded with = to a multiple of four";
        String text = BLANKS.matcher(value.kind() == Kind.BINARY ? value.text() : text(value, form))
                .replaceAll("");
        // Without its padding, it may have been cut short.
        value.expect(text.length() % 4 == 0, form);
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException ignored) {
            throw new InvalidFileException(value.line(), "expected " + form);
        }
    }

    private static List<Acl> acl(FileValue list) throws InvalidFileException {
        String form = "a list of scheme:id:permissions, of the letters cdrwa";
        list.expect(!list.items().isEmpty(), form);
        List<Acl> acl = new ArrayList<>();
        for (FileValue item : list.items()) {
            Acl entry = AclEntry.parse(text(item, form));
            if (entry == null) {
                throw new InvalidFileException(item.line(), "expected " + form);
            }
            String problem = AclEntry.hashProblem(entry);
            if (problem != null) {
                throw new InvalidFileException(item.line(), problem);
            }
            acl.add(entry);
        }
        return acl;
    }

    /// Leading zeros are those of a sequential name, and do not make the number octal.
    private static long number(FileValue value, long max) throws InvalidFileException {
        String form = "a whole number up to " + max;
        try {
            long number =
                    Long.parseLong(ZERO_FRACTION.matcher(text(value, form)).replaceFirst(""));
            value.expect(number >= Integer.MIN_VALUE && number <= max, form);
            return number;
        } catch (NumberFormatException ignored) {
            throw new InvalidFileException(value.line(), "expected " + form);
        }
    }
}
