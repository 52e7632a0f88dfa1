package job;

import io.quorate.client.Coordinator;
import io.quorate.client.Lease;
import io.quorate.client.ZnodeValue;
import io.quorate.model.Stat;

/// The program of `PackagingTest`, in the language of Java 8.
public final class Job {
    public static void main(String[] arguments) throws Exception {
        try (Coordinator coordinator = Coordinator.connect(arguments[0]);
                Lease lease = coordinator.readWriteLock("/lock").exclusive().acquire()) {
            lease.guard().create("/report", ZnodeValue.of("1").bytes());
            coordinator.znodes().update("/report", old -> ZnodeValue.of(old.get().text() + "!"));
            System.out.println("report: " + coordinator.watchTree("/").get().get("/report").text());
        }
        System.out.println("Stat extends " + Stat.class.getSuperclass().getSimpleName());
    }
}
