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
  <artifactId>praetor-format</artifactId>
  <name>Praetor build: format</name>
  <description>Formats the Java sources, or lists the unformatted files. Not shipped.</description>
  <dependencies>
    <dependency>
      <groupId>com.palantir.javaformat</groupId>
      <artifactId>palantir-java-format</artifactId>
      <version>${palantir-java-format.version}</version>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <configuration>
          <executable>java</executable>
          <workingDirectory>${maven.multiModuleProjectDirectory}</workingDirectory>
        </configuration>
        <executions>
          <execution>
            <id>check</id>
            <phase>process-classes</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${praetor.format.skip}</skip>
              <commandlineArgs>${formatter.flags} dev.praetor.build.Format check ${praetor.format.cache}</commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <id>write</id>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <commandlineArgs>${formatter.flags} dev.praetor.build.Format write ${praetor.format.cache}</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <properties>
    <!-- Select a toolchain even if Maven runs on JDK 25. Otherwise the exec plugin would use the java on the PATH. -->
    <praetor.toolchain>Never</praetor.toolchain>
    <praetor.format.cache>${project.build.directory}/formatted</praetor.format.cache>
    <formatter.flags>-XX:+UseSerialGC --add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED -classpath %classpath</formatter.flags>
  </properties>
</project>
