<datapower-configuration version="3">
<export-details><firmware-version>IDG.10.0.1.9</firmware-version></export-details>
<configuration domain="My_Shop"><HTTPSourceProtocolHandler name="orders"/><Matching name="unsaved"/></configuration>
</datapower-configuration>
