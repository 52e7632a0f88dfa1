<?xml version="1.0" encoding="UTF-8"?>
<!-- What is logged where no conf/logback.xml stands before this one on the class path. -->
<configuration>
  <variable name="threshold" value="${zookeeper.console.threshold:-INFO}"/>

  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{ISO8601} [myid:%property{myid}] - %-5p [%t:%c{1}] - %m%n</pattern>
    </encoder>
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
      <level>${threshold}</level>
    </filter>
  </appender>

  <root level="INFO">
    <appender-ref ref="CONSOLE"/>
  </root>
</configuration>
