package io.quorate.init;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.admin.users.AccessReport;
import io.quorate.command.CommandException;
import io.quorate.command.LocalFiles;
import io.quorate.command.PrintableText;
import io.quorate.model.ServerId;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.MyId;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The directory that `quorate init` writes, locked for one run.
///
/// ```
/// ensemble.properties     the settings; written last, so a directory without it is incomplete
/// authority/              the keys of the authorities, which go to no host
/// hosts/HOST/conf, data   for one server
/// operator/               for the commands
/// clients/NAME/           for one application
/// teams/                for `quorate team apply`
/// ```
///
/// Everything is prepared in a work directory and then renamed, so an interrupted run leaves no half of a host, a
/// client or a key store.
final class EnsembleDirectory implements AutoCloseable {
    static final String HOSTS = "hosts";
    static final String CLIENTS = "clients";
    static final String OPERATOR = "operator";
    static final String AUTHORITY = "authority";
    static final String CONFIG = "conf";
    static final String DATA = "data";
    static final String FIRST_CLIENT = "app";
    static final String TEAMS = "teams";

    private static final String SETTINGS = "ensemble.properties";

    private final Path root;
    private final InitSettings settings;
    private final Instant now;
    private final FileChannel lock;
    private final Path work;
    private final Keytool keytool;

    private EnsembleDirectory(Path root, InitSettings settings, Instant now, FileChannel lock) throws IOException {
        this.root = root;
        this.settings = settings;
        this.now = now;
        this.lock = lock;
        work = root.resolve(".work");
        LocalFiles.deleteAll(work);
        keytool = new Keytool(PrivateFiles.createDirectory(work), now);
    }

    /// Writes a new directory. After a failure, nothing is left of it.
    ///
    /// @param root an absolute path
    /// @param credentials of the super user, as `user:password`
    static void create(Path root, InitSettings settings, List<Host> hosts, String credentials, Instant now)
            throws IOException, GeneralSecurityException, InterruptedException {
        try {
            PrivateFiles.createDirectory(root);
        } catch (FileAlreadyExistsException e) {
            throw new CommandException(
                    Files.exists(root.resolve(SETTINGS))
                            ? root + " has an ensemble already. Change it with --add-host, --add-client or --renew, or"
                                    + " name another directory with --dir."
                            : root + " exists, and is never overwritten. If an interrupted run has left it, delete it;"
                                    + " otherwise name another directory with --dir.");
        }
        boolean complete = false;
        try (EnsembleDirectory directory = locked(root, settings, now)) {
            directory.fill(hosts, credentials);
            complete = true;
        } finally {
            if (!complete) {
                LocalFiles.deleteAll(root);
            }
        }
    }

    /// @param root an absolute path
    static EnsembleDirectory open(Path root, Instant now) throws IOException {
        if (Files.notExists(root)) {
            throw new CommandException(
                    "There is no directory " + root + ". Name the one that quorate init has written with --dir.");
        }
        if (Files.notExists(root.resolve(SETTINGS))) {
            throw new CommandException(root + " has no " + SETTINGS + ": it is not from quorate init, or that run was"
                    + " interrupted. Name the right directory with --dir, or delete this one and begin again.");
        }
        return locked(root, InitSettings.read(root.resolve(SETTINGS)), now);
    }

    private static EnsembleDirectory locked(Path root, InitSettings settings, Instant now) throws IOException {
        FileChannel lock = PrivateFiles.open(root.resolve(".lock"), StandardOpenOption.CREATE);
        try {
            if (lock.tryLock() == null) {
                throw new CommandException("Another quorate init is working in " + root + ". Try again afterwards.");
            }
            return new EnsembleDirectory(root, settings, now, lock);
        } catch (IOException | CommandException e) {
            lock.close();
            throw e;
        }
    }

    InitSettings settings() {
        return settings;
    }

    private void fill(List<Host> hosts, String credentials)
            throws IOException, GeneralSecurityException, InterruptedException {
        Authorities authorities = settings.secure() ? Authorities.create(keytool) : null;
        Path operator = PrivateFiles.createDirectory(root.resolve(OPERATOR));
        if (authorities == null) {
            PrivateFiles.write(secret(), PrivateFiles.newSecret() + "\n");
        }
        PrivateFiles.createDirectory(root.resolve(HOSTS));
        for (Host host : hosts) {
            writeHost(host, hosts, authorities, settings.days());
        }
        PrivateFiles.write(
                operator.resolve(ConfigTexts.CLIENT_CONFIGURATION),
                ConfigTexts.operator(settings.secure(), operator.toString(), credentials));
        if (authorities != null) {
            PrivateFiles.createDirectory(root.resolve(AUTHORITY));
            replace(contents(authorities));
            KeyFiles.ofOperator(operator).create(authorities, keytool, settings.days());
            PrivateFiles.createDirectory(root.resolve(CLIENTS));
            writeClient(FIRST_CLIENT, hosts, authorities, settings.days());
        }
        replace(Map.of(root.resolve(SETTINGS), settings.text().getBytes(UTF_8)));
    }

    /// @param teams their paths, by name
    static void writeTeams(Path root, Map<String, String> teams) throws IOException {
        Path directory = PrivateFiles.createDirectory(root.resolve(TEAMS));
        var lines = new StringBuilder("# For quorate team apply. Each line has the arguments of quorate team add.\n");
        PrivateFiles.write(directory.resolve("admin.password"), PrivateFiles.newSecret() + "\n");
        for (Map.Entry<String, String> team : teams.entrySet()) {
            PrivateFiles.write(directory.resolve(team.getKey() + ".password"), PrivateFiles.newSecret() + "\n");
            lines.append(team.getKey() + " " + team.getValue() + " --sasl\n");
        }
        PrivateFiles.write(directory.resolve(TEAMS), lines.toString());
    }

    /// Returns the file with the lines that a step of `quorate secure` adds to `zoo.cfg`.
    Path writeStep(Host host, int step, AccessReport.Ports ports) throws IOException {
        Path config = root.resolve(HOSTS).resolve(host.name()).resolve(CONFIG);
        if (!settings.isAdopted() || Files.notExists(config)) {
            throw new CommandException(root + " has no certificate of quorate secure for " + host.name()
                    + ". Name another directory with --dir.");
        }
        Path file = config.resolve("step-" + step + ".cfg");
        replace(Map.of(
                file,
                ConfigTexts.step(step, settings.configDirectory(host), ports).getBytes(UTF_8)));
        return file;
    }

    private Path secret() {
        return root.resolve(OPERATOR).resolve(ConfigTexts.SECRET);
    }

    /// Whether the servers have neither certificates nor a secret, as before 0.7.0. A new host must not have one
    /// either.
    boolean isOpen() throws IOException {
        if (settings.secure() || Files.exists(secret())) {
            return false;
        }
        for (Host host : hosts()) {
            Path copy = root.resolve(HOSTS).resolve(host.name()).resolve(CONFIG).resolve(ConfigTexts.SECRET);
            if (Files.exists(copy)) {
                throw new CommandException(secret() + " is missing. Copy " + copy + " there.");
            }
        }
        return true;
    }

    /// @param name has been checked
    Host addHost(String name, int days) throws IOException, GeneralSecurityException, InterruptedException {

        List<Host> members = hosts();
        Host host = Host.after(members, name);
        settings.checkApart(List.of(members.getFirst(), host));
        writeHost(host, members, settings.secure() ? authoritiesFor(days) : null, days);
        return host;
    }

    /// @param name has been checked
    void addClient(String name, int days) throws IOException, GeneralSecurityException, InterruptedException {
        Authorities authorities = authoritiesFor(days);
        if (Files.exists(root.resolve(CLIENTS).resolve(name), LinkOption.NOFOLLOW_LINKS)) {
            throw new CommandException("There is a client " + name + " in " + root.resolve(CLIENTS)
                    + " already. Choose another name; --renew renews its certificate.");
        }
        writeClient(name, hosts(), authorities, days);
    }

    /// Gives every key a new certificate. Nothing is replaced before all are made.
    ///
    /// @return whether the authorities got new certificates, too
    boolean renew(int days) throws IOException, GeneralSecurityException, InterruptedException {
        Authorities authorities = authorities();
        Map<Path, byte[]> files = new LinkedHashMap<>();
        boolean extended = !authorities.lastFor(Authorities.MAX_DAYS, now);
        if (extended) {
            authorities = authorities.renewed(keytool);
            files.putAll(contents(authorities));
        }
        List<KeyFiles> all = new ArrayList<>();
        for (Host host : hosts()) {
            all.add(KeyFiles.ofServer(
                    host, root.resolve(HOSTS).resolve(host.name()).resolve(CONFIG)));
        }
        all.add(KeyFiles.ofOperator(root.resolve(OPERATOR)));
        for (String name : clients()) {
            all.add(KeyFiles.ofApplication(name, root.resolve(CLIENTS).resolve(name)));
        }
        for (KeyFiles one : all) {
            files.putAll(one.renewed(authorities, keytool, days));
        }
        replace(files);
        return extended;
    }

    /// The hosts that have a directory, by id.
    List<Host> hosts() throws IOException {
        List<Host> hosts = new ArrayList<>();
        for (String name : directoriesIn(HOSTS)) {
            Path directory = root.resolve(HOSTS).resolve(name);
            try {
                ServerId id = MyId.read(directory.resolve(DATA));
                if (id == null) {
                    throw new CommandException(
                            directory + " has no " + DATA + "/myid. Restore it from a copy, or delete"
                                    + " the directory if that host has left the ensemble.");
                }
                hosts.add(new Host(id.value(), Host.checked(name)));
            } catch (InvalidConfigException e) {
                throw new CommandException(e.getMessage() + ".");
            }
        }
        if (hosts.isEmpty()) {
            throw new CommandException(root.resolve(HOSTS) + " is empty. Restore the hosts' directories from a copy.");
        }
        hosts.sort(Comparator.comparingLong(Host::id));
        return hosts;
    }

    List<String> clients() throws IOException {
        return directoriesIn(CLIENTS);
    }

    private List<String> directoriesIn(String parent) throws IOException {
        try (Stream<Path> paths = Files.list(root.resolve(parent))) {
            return paths.filter(Files::isDirectory)
                    .map(path -> String.valueOf(path.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    /// The name becomes a directory, the subject of a certificate and a znode.
    static String checkedClient(String name) {
        if (!name.matches("[A-Za-z0-9][\\w.-]{0,63}")) {
            throw new CommandException("'" + PrintableText.of(name) + "' is not a name for a client. Expected up to 64"
                    + " letters a to z, digits, dots, hyphens and underscores, with a letter or digit first.");
        }
        if (name.equals("zookeeper")) {
            throw new CommandException("The znode /zookeeper belongs to the servers. Choose another name.");
        }
        return name;
    }

    private Authorities authorities() {
        if (!settings.secure()) {
            throw new CommandException(
                    root + " was written without --secure, so it has no certificates, and its" + " clients need none.");
        }
        return Authorities.read(root.resolve(AUTHORITY));
    }

    private Authorities authoritiesFor(int days) {
        Authorities authorities = authorities();
        if (!authorities.lastFor(days, now)) {
            throw new CommandException("The authority expires at " + authorities.end()
                    + ", before the new certificate would. Run quorate init --renew first.");
        }
        return authorities;
    }

    private Map<Path, byte[]> contents(Authorities authorities) throws GeneralSecurityException {
        Path directory = root.resolve(AUTHORITY);
        return Map.of(
                directory.resolve(Authorities.SERVERS_FILE),
                authorities.servers().pem().getBytes(UTF_8),
                directory.resolve(Authorities.CLIENTS_FILE),
                authorities.clients().pem().getBytes(UTF_8));
    }

    private void writeHost(Host host, List<Host> voters, @Nullable Authorities authorities, int days)
            throws IOException, GeneralSecurityException, InterruptedException {
        Path draft = PrivateFiles.createDirectory(work.resolve("host"));
        PrivateFiles.write(PrivateFiles.createDirectory(draft.resolve(DATA)).resolve("myid"), host.id() + "\n");
        Path config = PrivateFiles.createDirectory(draft.resolve(CONFIG));
        boolean hasSecret = authorities == null && !isOpen();
        if (hasSecret) {
            PrivateFiles.write(config.resolve(ConfigTexts.SECRET), Files.readAllBytes(secret()));
        }
        if (!settings.isAdopted()) {
            PrivateFiles.write(config.resolve("zoo.cfg"), ConfigTexts.zooCfg(settings, host, voters, hasSecret));
            PrivateFiles.write(config.resolve("zookeeper-env.sh"), ConfigTexts.environment(settings, host));
        }
        if (authorities != null) {
            PrivateFiles.write(
                    config.resolve(ConfigTexts.CLIENT_CONFIGURATION),
                    ConfigTexts.hostClient(settings.configDirectory(host)));
            KeyFiles.ofServer(host, config).create(authorities, keytool, days);
        }
        LocalFiles.passToOwnerOfDirectory(Files.move(draft, root.resolve(HOSTS).resolve(host.name())));
    }

    private void writeClient(String name, List<Host> hosts, Authorities authorities, int days)
            throws IOException, GeneralSecurityException, InterruptedException {
        Path target = root.resolve(CLIENTS).resolve(name);
        Path draft = PrivateFiles.createDirectory(work.resolve("client"));
        PrivateFiles.write(draft.resolve(ConfigTexts.CLIENT_CONFIGURATION), ConfigTexts.application(target.toString()));
        PrivateFiles.write(
                draft.resolve("kafka.properties"),
                ConfigTexts.kafka(
                        target.toString(), settings.isAdopted() ? "" : settings.connectString(hosts) + "/" + name));
        PrivateFiles.write(draft.resolve(KeyFiles.PASSWORD), PrivateFiles.newSecret() + "\n");
        KeyFiles.ofApplication(name, draft).create(authorities, keytool, days);
        LocalFiles.passToOwnerOfDirectory(Files.move(draft, target));
    }

    /// Each file is replaced atomically: a server may be using it.
    private void replace(Map<Path, byte[]> files) throws IOException {
        Path draft = work.resolve("draft");
        for (Map.Entry<Path, byte[]> file : files.entrySet()) {
            PrivateFiles.write(draft, file.getValue());
            LocalFiles.passToOwnerOfDirectory(Files.move(draft, file.getKey(), StandardCopyOption.ATOMIC_MOVE));
        }
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            LocalFiles.deleteAll(work);
        }
    }
}
