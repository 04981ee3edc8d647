<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Checks that the formatter and Error Prone do not cover: allowed imports, file length, vague type names and missing Javadoc. -->
<module name="Checker">
  <property name="severity" value="error"/>
  <module name="FileLength"><property name="max" value="700"/></module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="timers"/>
    <property name="files" value="[\\/]src[\\/]test[\\/]"/>
  </module>
  <module name="TreeWalker">
    <module name="ImportControl">
      <property name="file" value="${weir.codestyle}/import-control.xml"/>
      <property name="path" value="[\\/]src[\\/]main[\\/]"/>
      <message key="import.control.disallowed" value="{0} is not allowed in this package: see the top of codestyle/import-control.xml"/>
    </module>
    <module name="AvoidStarImport"/>
    <module name="RegexpSinglelineJava">
      <property name="format" value="System\.(Logger|getLogger)|io\.quarkus\.logging\."/>
      <property name="message" value="Log through SLF4J."/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="id" value="timers"/>
      <property name="format" value="\b(scheduleAtFixedRate|scheduleWithFixedDelay|setPeriodic|java\.util\.Timer(Task)?)\b"/>
      <property name="ignoreComments" value="true"/>
      <property name="message" value="Use PeriodicTask, which survives an exception and reports its last success."/>
    </module>
    <module name="IllegalType"><property name="illegalClassNames" value="java.util.Vector, java.util.Hashtable"/></module>
    <module name="MissingJavadocType"><property name="scope" value="public"/></module>
    <module name="EmptyCatchBlock"><property name="exceptionVariableName" value="expected"/></module>
    <module name="TypeName"><property name="format" value="^(?!.*(Utils?|Helper|Manager|Impl)$)[A-Z][a-zA-Z0-9]*$"/></module>
  </module>
</module>
