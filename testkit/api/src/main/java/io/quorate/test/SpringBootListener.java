package io.quorate.test;

import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.MapPropertySource;

/// Sets the connect string before the application context exists, because `spring.config.import=zookeeper:`
/// connects at that stage.
final class SpringBootListener implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        Class<?> annotated = SpringEnsembles.current();
        if (annotated != null && SpringEnsembles.running(annotated) != null) {
            event.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("quorate-test", SpringEnsembles.properties(annotated)));
        }
    }
}
