<?xml version="1.0" encoding="UTF-8"?>
<!-- A thousand servers that are started and killed in a second have nothing to say that a trace does not say better. -->
<configuration>
  <root level="OFF"/>
</configuration>
