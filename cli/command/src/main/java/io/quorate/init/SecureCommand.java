package io.quorate.init;

import static io.quorate.model.ShellWord.quoted;

import io.quorate.admin.Fields;
import io.quorate.admin.users.AccessReport;
import io.quorate.auth.CertificateScheme;
import io.quorate.client.ServerAddress;
import io.quorate.command.ClientConfiguration;
import io.quorate.command.CommandException;
import io.quorate.model.ServerId;
import io.quorate.survey.Survey;
import io.quorate.survey.Surveyor;
import io.quorate.teams.AccessText;
import io.quorate.teams.Administration;
import io.quorate.teams.PolicySubcommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Takes a running ensemble to TLS, one step for each run. The servers tell which step is due.
@Command(
        name = "secure",
        description = {
            "Takes a running ensemble to TLS and to a certificate for each client. Run it again after each step.",
            "It writes certificates and the lines for zoo.cfg, and checks each step. Before the last one, it lists the clients that"
                    + " would be locked out.",
            "Exit code 0: the next step is printed, or all is done. 1: refused, or no answer. 2: invalid arguments."
        })
public final class SecureCommand extends PolicySubcommand {
    private static final int DAYS = 365;
    private static final int LAST_STEP = 4;

    @Option(names = "--dir", paramLabel = "DIR", description = "The directory to write (default: ensemble).")
    private Path directory = Path.of("ensemble");

    @Override
    protected void run(Administration servers) throws IOException, InterruptedException {
        servers.requireAllUp();
        List<AccessReport> reports = servers.allReports();
        int step = reports.stream()
                .mapToInt(report -> stepOf(report.ports()))
                .min()
                .orElseThrow();
        if (step <= LAST_STEP) {
            String root = InitSettings.checkedDirectory(
                    "--dir", directory.toAbsolutePath().normalize().toString());
            guide(step, servers.survey(), reports, Path.of(root));
            return;
        }
        print(
                new Fields().with("done", true),
                List.of(
                        "Done: servers use TLS, and each client needs a certificate.",
                        "Passwords that have crossed the network without TLS may be known. Change them."));
    }

    private static int stepOf(AccessReport.Ports ports) {
        if (!ports.acceptsClientTls() || (!ports.standalone() && !ports.acceptsPeerTls())) {
            return 1;
        } else if (!ports.standalone() && ports.acceptsPlainPeers()) {
            return ports.sendsPeerTls() ? 3 : 2;
        }
        return ports.requiredSchemes().equals(List.of(CertificateScheme.NAME)) ? LAST_STEP + 1 : LAST_STEP;
    }

    private void guide(int step, Survey survey, List<AccessReport> reports, Path root)
            throws IOException, InterruptedException {
        List<AccessReport> due = reports.stream()
                .filter(report -> stepOf(report.ports()) == step)
                .toList();
        if (Files.notExists(root)) {
            create(survey, reports, root);
        } else if (step > 1) {
            checkCertificates(survey, root);
        }
        List<String> lines = new ArrayList<>(List.of("Step " + step + " of " + LAST_STEP + ": "
                + switch (step) {
                    case 1 -> "servers accept TLS beside plain connections, on the same ports.";
                    case 2 -> "servers connect to each other with TLS.";
                    case 3 -> "servers accept only TLS from each other.";
                    default -> "clients need a certificate.";
                }));
        if (step == LAST_STEP) {
            lines.addAll(preparations(reports, root));
        }
        lines.add("For one server after the other, with the leader last:");
        List<Fields> todo = new ArrayList<>();
        try (EnsembleDirectory ensemble = EnsembleDirectory.open(root, Instant.now())) {
            for (AccessReport report : due) {
                Host host = hostOf(report, survey);
                Path file = ensemble.writeStep(host, step, report.ports());
                String there = ensemble.settings().configDirectory(host);
                lines.add("  Server " + report.server() + ", on " + host.name() + ":");
                if ((step == 1 || step == LAST_STEP) && !host.isLoopback()) {
                    lines.add("    Copy " + file.resolveSibling(step == 1 ? "*.pem" : ConfigTexts.CLIENT_CONFIGURATION)
                            + " to " + there + ", for the server's user alone.");
                }
                if (step == LAST_STEP) {
                    lines.add("    For commands on that host, add this line to zookeeper-env.sh beside zoo.cfg:");
                    lines.add("      " + ConfigTexts.hostClientExport(there));
                }
                lines.add("    Append " + file + " to " + report.ports().configFile() + ", and restart the server.");
                todo.add(new Fields()
                        .with("server", report.server())
                        .with("append", file.toString())
                        .with("to", report.ports().configFile()));
            }
        }
        lines.add("After each restart, wait until quorate status --all succeeds. Then run this command again.");
        if (step == 3) {
            lines.add("From then on, quorate backup needs a server's zoo.cfg, or the lines of " + operator(root)
                    + " added to its client configuration.");
        }
        print(new Fields().with("done", false).with("step", step).with("servers", todo), lines);
    }

    /// What must happen before the last step.
    private static List<String> preparations(List<AccessReport> reports, Path root) {
        List<AccessReport.Connections> plain = AccessText.connections(reports, one -> !one.certificate());
        List<String> lines = new ArrayList<>(
                plain.isEmpty()
                        ? List.of("Each connected client has one.")
                        : AccessText.connectionsTable("These clients would be locked out:", plain));
        lines.add("Clients that are not connected now are not listed.");
        if (reports.stream()
                .anyMatch(one -> !one.ports().requiredSchemes().isEmpty() && stepOf(one.ports()) == LAST_STEP)) {
            lines.add("The servers will require the certificate in place of the login that they require now.");
        }
        lines.add("First give each application one: quorate init --dir " + quoted(root.toString())
                + " --add-client NAME");
        lines.add("For your commands, add the lines of " + operator(root) + " to the file in "
                + ClientConfiguration.VARIABLE + ". If there is no such file, name that one.");
        return lines;
    }

    private static void create(Survey survey, List<AccessReport> reports, Path root)
            throws IOException, InterruptedException {
        if (reports.stream()
                .anyMatch(report ->
                        report.ports().acceptsClientTls() || report.ports().acceptsPeerTls())) {
            throw new CommandException(
                    "A server has certificates already. If they are from this command, name its directory with --dir."
                            + " For your own, see docs/security.md.");
        }
        Map<String, Host> hosts = new LinkedHashMap<>();
        reports.stream()
                .sorted(Comparator.comparingLong(AccessReport::server))
                .map(report -> hostOf(report, survey))
                .forEach(host -> hosts.putIfAbsent(host.name(), host));
        String config = hosts.values().stream().allMatch(Host::isLoopback)
                ? String.join(
                        "/", root.toString(), EnsembleDirectory.HOSTS, InitSettings.HOST, EnsembleDirectory.CONFIG)
                : reports.getFirst().ports().configFile().replaceFirst("/[^/]*$", "");
        try {
            EnsembleDirectory.create(
                    root,
                    InitSettings.adopting(InitSettings.checkedDirectory("The directory of zoo.cfg", config), DAYS),
                    List.copyOf(hosts.values()),
                    "",
                    Instant.now());
        } catch (GeneralSecurityException e) {
            throw new CommandException("This Java cannot make the certificates: " + e.getMessage() + ".");
        }
    }

    private static Host hostOf(AccessReport report, Survey survey) {
        String name = survey.hostOf(new ServerId(report.server()))
                .orElse(survey.addresses().getFirst().host());
        return new Host(Math.max(1, report.server()), Host.checked(name.equals("localhost") ? "127.0.0.1" : name));
    }

    /// Servers show the same certificate to each other, so a wrong one would end the quorum in step 2.
    private static void checkCertificates(Survey survey, Path root) throws InterruptedException {
        var surveyor =
                new Surveyor(ClientConfiguration.read(operator(root), Map.of()).probe());
        for (ServerAddress address : survey.addresses()) {
            if (!surveyor.ask(address).isRunning()) {
                throw new CommandException("TLS with " + address + " fails. Check that it has its own files from "
                        + root + ", and that its certificate has that name.");
            }
        }
    }

    private static Path operator(Path root) {
        return root.resolve(EnsembleDirectory.OPERATOR).resolve(ConfigTexts.CLIENT_CONFIGURATION);
    }
}
