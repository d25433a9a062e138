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
  <artifactId>praetor-raft-messages</artifactId>
  <description>SOFAJRaft's protobuf messages (Apache-2.0), regenerated with a current protoc. The parsers in SOFAJRaft's own jar are
    vulnerable to memory exhaustion. These classes have the same names and come first on the class path.</description>
  <properties>
    <maven.compiler.failOnWarning>false</maven.compiler.failOnWarning>
  </properties>
  <repositories>
    <repository>
      <!-- Provides the parent POM of jraft-core. It is not declared in the root POM, because that is published. -->
      <id>in-tree</id>
      <url>file://${maven.multiModuleProjectDirectory}/tools/repository</url>
      <releases>
        <checksumPolicy>ignore</checksumPolicy>
      </releases>
      <snapshots>
        <enabled>false</enabled>
      </snapshots>
    </repository>
  </repositories>
  <dependencies>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <configuration>
          <protoc>${protobuf.version}</protoc>
          <sourceDependencies>
            <sourceDependency>
              <groupId>com.alipay.sofa</groupId>
              <artifactId>jraft-core</artifactId>
              <version>${jraft.version}</version>
              <dependencyResolutionDepth>DIRECT</dependencyResolutionDepth>
            </sourceDependency>
          </sourceDependencies>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Maven skips the generator in offline mode. The jar would be empty, and Praetor would use the vulnerable parsers. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <phase>process-sources</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireFilesExist>
                  <files>
                    <file>${project.build.directory}/generated-sources/protobuf/com/alipay/sofa/jraft/rpc/RpcRequests.java</file>
                  </files>
                  <message>The Raft messages were not generated. Build once without --offline.</message>
                </requireFilesExist>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <!-- Generated sources are not linted. -->
            <id>default-compile</id>
            <configuration>
              <proc>none</proc>
              <showWarnings>false</showWarnings>
              <compilerArgs combine.self="override">
                <arg>-Xlint:none</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
