<datapower-configuration version="3"><configuration/><domains><domain name="default"/><domain name="My_Shop"/></domains></datapower-configuration>
