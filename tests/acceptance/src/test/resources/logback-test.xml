<?xml version="1.0" encoding="UTF-8"?>
<!-- For the clients in the JVM of the tests: they are chatty about every reconnect, and reconnects are what is tested. -->
<configuration>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{0} - %msg%n</pattern>
    </encoder>
  </appender>
  <root level="ERROR">
    <appender-ref ref="CONSOLE"/>
  </root>
  <logger name="org.apache.curator" level="OFF"/>
</configuration>
