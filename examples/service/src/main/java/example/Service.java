package example;

import io.quorate.client.Registry;
import io.quorate.client.ServiceInstance;
import io.quorate.client.View;
import io.quorate.spring.Leadership;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Start several instances: one runs the job at a time, one leads, and each knows the others. */
@SpringBootApplication
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "20s")
@RestController
public class Service {
    private static final Logger log = LoggerFactory.getLogger(Service.class);

    private final Leadership leadership;
    private final View<List<ServiceInstance>> instances;
    private final Duration work;

    Service(Leadership leadership, Registry registry, @Value("${report.duration:1s}") Duration work)
            throws InterruptedException {
        this.leadership = leadership;
        this.instances = registry.watch("reports");
        this.work = work;
    }

    public static void main(String[] args) {
        SpringApplication.run(Service.class, args);
    }

    @Scheduled(cron = "${report.cron:*/5 * * * * *}")
    @SchedulerLock(name = "report", lockAtLeastFor = "500ms")
    public void report() throws InterruptedException {
        log.info("Job begins");
        Thread.sleep(work.toMillis());
        log.info("Job ends");
    }

    @EventListener
    public void onGranted(Leadership.Granted event) {
        log.info("Term begins with token {}", event.lease().fencingToken());
    }

    @EventListener
    public void onRevoked(Leadership.Revoked event) {
        log.info("Term ends: {}", event.lease().loss().map(Enum::name).orElse("resigned"));
    }

    @GetMapping("/")
    public Map<String, Object> status() {
        List<Integer> ports =
                instances.get().stream().map(ServiceInstance::port).sorted().toList();
        return Map.of("leader", leadership.isLeader(), "ports", ports);
    }
}
