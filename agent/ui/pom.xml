<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.praetor</groupId>
    <artifactId>praetor</artifactId>
    <version>0.10.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>praetor-ui</artifactId>
  <name>Praetor web UI</name>
  <description>The web UI served by the agent, packaged from dist. The built files are checked in so that Praetor builds without Node.</description>
  <build>
    <resources>
      <resource>
        <directory>dist</directory>
        <targetPath>dev/praetor/ui</targetPath>
      </resource>
      <resource>
        <directory>../../tools/notices/licenses/preact</directory>
        <targetPath>META-INF/licenses/preact</targetPath>
      </resource>
    </resources>
  </build>
  <profiles>
    <profile>
      <!-- Checks the web UI sources and verifies that dist matches them. Without Node, it fails in CI and only warns elsewhere. -->
      <id>page</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>check-page</id>
                <phase>process-resources</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>sh</executable>
                  <workingDirectory>${project.basedir}</workingDirectory>
                  <arguments>
                    <argument>check.sh</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
