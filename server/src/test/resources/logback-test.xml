<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{0} - %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="org.apache.zookeeper" level="ERROR"/>
  <!-- The tests of damaged files would log thousands of warnings. -->
  <logger name="io.quorate.storage" level="ERROR"/>
  <!-- Tests cause INFO lines on purpose; they are noise when the tests pass. -->
  <root level="WARN">
    <appender-ref ref="console"/>
  </root>
</configuration>
