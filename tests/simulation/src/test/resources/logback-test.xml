<?xml version="1.0" encoding="UTF-8"?>
<!-- Everything that can go wrong does so here on purpose, thousands of times. -->
<configuration>
  <root level="OFF"/>
</configuration>
