package io.quorate.shell;

import io.quorate.client.Client;
import io.quorate.client.RequestException;
import io.quorate.command.CommandException;
import io.quorate.command.PrintableText;
import io.quorate.model.Stat;
import io.quorate.model.ZnodePath;
import io.quorate.shell.session.RelativePath;
import io.quorate.shell.session.ShellSession;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jline.reader.Candidate;

/// Finds the znodes that can complete a partial path. The requests to the server are limited in time and size.
///
/// @param timeoutMillis how long each request may take
record PathCandidates(ShellSession shell, long timeoutMillis) {
    /// The most candidates to show. It is below the number at which the terminal asks before listing them.
    private static final int MAX_SHOWN = 99;

    /// A list of more children is requested in parts.
    private static final int MANY = 2000;

    /// The longest list to request from a server that does not support paging.
    private static final int MAX_CHILDREN = 50_000;

    /// Empty also if the server does not answer in time.
    List<Candidate> of(String word) {
        if (!shell.state().isConnected()) {
            return List.of();
        }
        int slash = word.lastIndexOf('/') + 1;
        String typedParent = word.substring(0, slash);
        String parent = RelativePath.resolve(shell.currentZnode(), typedParent.isEmpty() ? "." : typedParent);
        if (shell.currentZnode() == null && parent.length() > 1) {
            parent = parent.substring(0, parent.length() - 1);
        }
        try {
            return candidates(typedParent, parent, word.substring(slash));
        } catch (InterruptedException ignored) {
            Thread.currentThread().interrupt();
            return List.of();
        } catch (ExecutionException
                | TimeoutException
                | IllegalArgumentException
                | RequestException
                | CommandException ignored) {
            // The children cannot be listed, so there are no candidates.
            return List.of();
        }
    }

    private List<Candidate> candidates(String typedParent, String parent, String begin)
            throws InterruptedException, ExecutionException, TimeoutException {
        Client client = shell.client();
        List<String> names = children(client, parent, begin).stream()
                .filter(name -> name.startsWith(begin))
                .sorted()
                .toList();
        List<Candidate> candidates = new ArrayList<>();
        if (names.size() > MAX_SHOWN) {
            // Add a candidate for the names that are not shown, or the terminal would complete the common
            // prefix of the shown ones.
            String common = common(names.getFirst(), names.getLast());
            candidates.add(new Candidate(
                    typedParent + common, PrintableText.of(common) + "...", null, "more", null, null, false));
        }
        Map<String, CompletableFuture<Optional<Stat>>> stats = new LinkedHashMap<>();
        for (String name : names.subList(0, Math.min(names.size(), MAX_SHOWN))) {
            stats.put(name, client.exists(ZnodePath.child(parent, name), false));
        }
        for (Map.Entry<String, CompletableFuture<Optional<Stat>>> entry : stats.entrySet()) {
            boolean hasChildren =
                    get(entry.getValue()).map(stat -> stat.numChildren() > 0).orElse(false);
            String name = entry.getKey();
            // Absolute paths, as in zkCli.sh, must not end with a slash.
            String shown = hasChildren && shell.currentZnode() != null ? name + "/" : name;
            candidates.add(
                    new Candidate(typedParent + shown, PrintableText.of(shown), null, null, null, null, !hasChildren));
        }
        return candidates;
    }

    private List<String> children(Client client, String parent, String begin)
            throws InterruptedException, ExecutionException, TimeoutException {
        int count = get(client.exists(parent, false)).map(Stat::numChildren).orElse(0);
        if (count > MANY) {
            try {
                return part(client, parent, begin);
            } catch (ExecutionException ignored) {
                // Not one of Quorate's servers.
            }
        }
        return count > MAX_CHILDREN
                ? List.of()
                : get(client.getChildren(parent, false)).names();
    }

    /// As many names that begin with `begin` as fit into a reply, and `begin` itself if there are more.
    private List<String> part(Client client, String parent, String begin)
            throws InterruptedException, ExecutionException, TimeoutException {
        List<String> names = new ArrayList<>(get(client.getChildrenBehind(parent, begin.isEmpty() ? null : begin))
                .names());
        boolean isName = !begin.isEmpty()
                && get(client.exists(ZnodePath.child(parent, begin), false)).isPresent();
        boolean goesOn = !names.isEmpty()
                && names.getLast().startsWith(begin)
                && !get(client.getChildrenBehind(parent, names.getLast()))
                        .names()
                        .isEmpty();
        if (isName || goesOn) {
            names.addFirst(begin);
        }
        return names;
    }

    private <T> T get(CompletableFuture<T> call) throws InterruptedException, ExecutionException, TimeoutException {
        return call.get(timeoutMillis, TimeUnit.MILLISECONDS);
    }

    private static String common(String first, String last) {
        return first.substring(0, Arrays.mismatch(first.toCharArray(), last.toCharArray()));
    }
}
