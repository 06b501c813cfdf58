<AAAInfo xmlns="http://www.datapower.com/AAAInfo">
<Authenticate><Username>partner</Username><Password>hush</Password></Authenticate>
</AAAInfo>
