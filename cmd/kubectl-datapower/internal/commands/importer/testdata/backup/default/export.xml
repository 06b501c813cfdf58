<datapower-configuration version="3">
<export-details><firmware-version>IDG.10.0.1.9</firmware-version></export-details>
<configuration domain="default"><Statistics name="default" intrinsic="true"/></configuration>
</datapower-configuration>
