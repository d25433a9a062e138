<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <baseDirectory>praetor-${project.version}</baseDirectory>
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}/praetor</directory>
      <outputDirectory>/</outputDirectory>
      <excludes>
        <exclude>praetor</exclude>
        <exclude>built</exclude>
        <exclude>cache/**</exclude>
        <exclude>mirror/*</exclude>
      </excludes>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/praetor/mirror</directory>
      <outputDirectory>mirror</outputDirectory>
      <includes>
        <include>*.*</include>
      </includes>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/praetor/mirror</directory>
      <outputDirectory>mirror</outputDirectory>
      <excludes>
        <exclude>*.*</exclude>
      </excludes>
      <fileMode>0755</fileMode>
    </fileSet>
    <fileSet>
      <!-- The cache for commands. The launcher uses it only with the JDK that ran the build. -->
      <directory>${project.build.directory}/praetor</directory>
      <outputDirectory>/</outputDirectory>
      <includes>
        <include>cache/command-*.aot</include>
      </includes>
    </fileSet>
  </fileSets>
  <files>
    <file>
      <source>${project.build.directory}/praetor/praetor</source>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <!-- Invalidates an older release's cache if the archive is unpacked over it. The JVM would not notice that the classes changed. -->
      <source>src/main/build/no-cache</source>
      <outputDirectory>cache</outputDirectory>
      <destName>jdk</destName>
    </file>
  </files>
</assembly>
