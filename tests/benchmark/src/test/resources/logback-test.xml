<configuration>
  <!-- Without a file, Logback prints everything that Curator and ZooKeeper log. -->
  <root level="OFF"/>
</configuration>
