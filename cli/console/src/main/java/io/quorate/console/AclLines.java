package io.quorate.console;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// ACLs as text: `scheme:id:cdrwa`, one entry per line. An id may contain colons and commas. If it contains line
/// ends, the entries must be a JSON array.
final class AclLines {
    private AclLines() {}

    static List<String> of(List<Acl> acl) {
        return acl.stream()
                .map(entry -> entry.identity().scheme() + ":" + entry.identity().id() + ":" + entry.letters())
                .toList();
    }

    static List<Acl> parse(String text) throws HttpErrorException {
        List<Acl> list = new ArrayList<>();
        for (String line : text.startsWith("[") ? array(text) : text.lines().toList()) {
            int first = line.indexOf(':');
            int last = line.lastIndexOf(':');
            if (first <= 0 || last == first) {
                throw new HttpErrorException(
                        400, "'" + line + "' is not an entry of an ACL; expected scheme:id:cdrwa.");
            }
            list.add(new Acl(
                    permissions(line.substring(last + 1)),
                    new Identity(line.substring(0, first), line.substring(first + 1, last))));
        }
        return list;
    }

    private static List<String> array(String json) throws HttpErrorException {
        List<String> entries = new ArrayList<>();
        try (JsonParser in = new JsonFactory().createParser(json)) {
            in.nextToken();
            while (in.nextToken() == JsonToken.VALUE_STRING) {
                entries.add(in.getText());
            }
            if (in.currentToken() != JsonToken.END_ARRAY) {
                throw new IOException("expected strings");
            }
        } catch (IOException e) {
            throw new HttpErrorException(400, "This is not a JSON array of the entries of an ACL: " + e.getMessage());
        }
        return entries;
    }

    private static int permissions(String letters) throws HttpErrorException {
        int permissions = 0;
        for (int i = 0; i < letters.length(); i++) {
            char letter = letters.charAt(i);
            int permission = Acl.permission(letter);
            if (permission == 0) {
                throw new HttpErrorException(400, "'" + letter + "' is not a permission; expected c, d, r, w or a.");
            }
            permissions |= permission;
        }
        return permissions;
    }

    /// Whether the server has replaced hashes of passwords by `x`. A copy of such an ACL would lock everybody out.
    static boolean isHidden(List<Acl> acl) {
        return acl.stream()
                .map(Acl::identity)
                .anyMatch(identity ->
                        identity.scheme().equals("digest") && identity.id().endsWith(":x"));
    }
}
